/** The effects that fault clips show. They come late, and as a context they do not render the timeline again. */
import { createContext } from 'react';

export interface ClipEffect {
  readonly word: string;
  readonly text: string;
}

/** By the fault's index. */
export const ClipEffects = createContext<readonly (ClipEffect | undefined)[] | undefined>(undefined);
