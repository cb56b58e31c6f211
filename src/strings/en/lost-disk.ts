/** The note on a claim that a `wipe` has broken. */
import { list } from '../language.ts';

export const assumesDisks = (names: readonly string[], count: number) =>
  `The algorithm assumes that disks last, but ${list(names)} lost ${count === 1 ? 'its disk' : 'their disks'}.`;
