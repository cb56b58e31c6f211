/** Durations do not depend on the time of day. */
import { type Tolerance, tolerated } from '../../../core/sim/define.ts';

export const tolerance: Tolerance = {
  ofClock: ({ kind, process }) =>
    tolerated(kind === 'skew' && `${process} measures its jobs on the monotonic clock, which does not jump.`),
};
