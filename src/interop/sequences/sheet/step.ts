/** One thing that happens or is written in an unfolded sequence diagram. */
import type { Departure, Divider, Message, Note } from '../sequence.ts';

/** Its identity counts, since two blocks may have the same words. */
export interface Frame {
  readonly words: string;
}

export type Action =
  | { readonly kind: 'send' | 'receive' | 'local'; readonly process: number; readonly message: Message }
  | Note
  | Divider
  | Departure;

/** With the frames around it, from the outermost. */
export type Step = Action & { readonly frames: readonly Frame[] };
