import { say } from '#say';
import { replicaReasons } from '../../common/replica-tolerance.ts';
import { independentReplicas, statesIn, type Tolerance, type World } from '../../toolkit.ts';
import { replica } from '../algorithm/replica.ts';
import { countsByReplica, keepsDot, vectorPerValue } from '../algorithm/schemes.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['no-dot', 'replica-vectors', 'client-vectors', 'ignore-context'],
  ...independentReplicas,
  reasons: replicaReasons({
    survivorsAgree,
    replicationOf,
    mergesSafely: hasDots,
    timer: {
      name: 'gossip',
      why: 'Gossip may come at any time: a merge drops only values that a later write has replaced.',
    },
    anyOrder: {
      Sync: 'Dots and vectors show which values are already replaced, however late or often a message arrives.',
    },
    afterLoss: 'A replica that misses a write gets it with a later round of gossip, which sends all values again.',
    afterWipe: (process) => say`Another replica still has the values, and gossip brings them back to ${process}.`,
  }),
};

function hasDots(world: World): boolean {
  return statesIn(replica, world).every(
    ({ rules }) => keepsDot(rules) && vectorPerValue(rules) && countsByReplica(rules),
  );
}
