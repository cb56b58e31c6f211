/** The effects that fault clips show. They come late, and as a context they do not render the timeline again. */
import { type ComponentType, createContext } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { TimeScale } from '../../../draw/timeline/axes/scale.ts';
import type { ClipDrag } from './fault-moves.ts';

export interface ClipEffect {
  readonly word: string | undefined;
  readonly text: string;
}

/** By the fault's index. */
export const ClipEffects = createContext<readonly (ClipEffect | undefined)[] | undefined>(undefined);

export interface TrackAheadProps {
  readonly index: number;
  readonly drag: ClipDrag;
  readonly scale: TimeScale;
}

/** What is drawn on the track while a clip is dragged. */
export const WhileDragged = createContext<ComponentType<TrackAheadProps> | undefined>(undefined);

/** Gives the times that the start of a dragged clip snaps to. */
export const SnapTimes = createContext<() => readonly TrueTime[]>(() => []);
