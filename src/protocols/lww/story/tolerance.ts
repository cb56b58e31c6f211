import { say } from '#say';
import { independentReplicas, statesIn, type Tolerance } from '../../../core/sim/define.ts';
import { type CatchingUp, ofReplicaFault } from '../../common/replica-tolerance.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { nextTime, replica } from '../algorithm/replica.ts';
import { replicationOf, survivorsAgree } from './work.ts';

const CATCHING_UP: CatchingUp = {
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
};

export const tolerance: Tolerance = {
  despite: ['wall-clock-stamps'],
  ...independentReplicas,
  ofFault: (fault, run) => ofReplicaFault(CATCHING_UP, fault, run),
  ofClock: ({ at }, { scenario, trace, world }) =>
    stepsIn('accept', trace).some((write) => write.at >= at) &&
    statesIn(replica, world).every((state) => nextTime(state, 0) > state.seen) &&
    ((scenario.options.stamps ?? options.stamps.fallback) === 'lamport'
      ? 'Lamport timestamps are counters, and do not depend on the time.'
      : 'A new timestamp is above all that its replica has seen, whatever the clock says.'),
};
