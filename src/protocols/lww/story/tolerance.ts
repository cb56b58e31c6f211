import { say } from '#say';
import { replicaReasons } from '../../common/replica-tolerance.ts';
import { independentReplicas, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { options } from '../algorithm/options.ts';
import { nextTime, replica } from '../algorithm/replica.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['wall-clock-stamps'],
  ...independentReplicas,
  reasons: [
    ...replicaReasons({
      survivorsAgree,
      replicationOf,
      timer: {
        name: 'gossip',
        why: 'Gossip may come at any time: a replica takes only writes with a higher timestamp than its own.',
      },
      anyOrder: {
        Spread: 'A replica keeps the write with the highest timestamp, however late or often each write arrives.',
      },
      afterLoss: 'A replica that misses a write gets it with a later round of gossip, which sends all data again.',
      afterWipe: (process) => say`Another replica still has the data, and gossip brings it back to ${process}.`,
    }),
    ...reasonTable((when) => [
      when({ on: 'clock', followedBy: 'accept' })
        .and(({ world }) => statesIn(replica, world).every((state) => nextTime(state, 0) > state.seen))
        .tolerated(({ scenario }) =>
          (scenario.options.stamps ?? options.stamps.fallback) === 'lamport'
            ? 'Lamport timestamps are counters, and do not depend on the time.'
            : 'A new timestamp is above all that its replica has seen, whatever the clock says.',
        ),
    ]),
  ],
};
