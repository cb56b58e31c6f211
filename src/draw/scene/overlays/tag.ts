import type { Hue } from '../../colors.ts';
import type { Track } from '../../track.ts';
import type { Emphasis } from '../elements/emphasis.ts';
import type { CardContent } from '../input/content.ts';

/** A few words that are added to a finished picture. */
export interface Tag {
  /** undefined: it is about the network or the whole picture, and stands wherever there is room. */
  readonly of: CardContent | undefined;
  /** Lines on which it stands, if it is about links. */
  readonly along?: readonly Track[];
  readonly hue: Hue;
  /** The first that fits at the process is drawn. */
  readonly wordings: readonly { readonly words: string; readonly bars?: number }[];
  /** `strong`: the sentence tells it. `quiet`: it is from long ago, and at a bystander. */
  readonly emphasis?: Emphasis;
  /** Without room at its process it is left out. Others then name the process, and stand anywhere. */
  readonly isOptional?: boolean;
}
