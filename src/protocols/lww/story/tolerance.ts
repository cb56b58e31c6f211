/** Replicas work alone, and their timestamps never go back. */
import { independentReplicas, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { options } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  ...independentReplicas,
  ofClock: (_, { scenario }) =>
    tolerated(
      (scenario.options.stamps ?? options.stamps.fallback) === 'lamport'
        ? 'Lamport timestamps are counters, and do not depend on the time.'
        : 'A new timestamp is above all that its replica has seen, whatever the clock says.',
    ),
};
