/** Replicas work alone, and each sync brings what one of them lacks. */

import { say } from '#say';
import { replicaReasons } from '../../common/replica-tolerance.ts';
import { independentReplicas, statesIn, type Tolerance, type World } from '../../toolkit.ts';
import { replica } from '../algorithm/replica.ts';
import { mergedCounts } from '../algorithm/types/counter.ts';
import { comparesTags } from '../algorithm/types/or-set.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['merge-by-union', 'merge-by-sum'],
  ...independentReplicas,
  reasons: replicaReasons({
    survivorsAgree,
    replicationOf,
    mergesSafely,
    timer: { name: 'sync', why: 'A sync only asks for missing updates, so it can come at any time.' },
    anyOrder: {
      State: 'A merge gives the same result however late or often a state arrives.',
      Operations: 'A replica applies each operation once, and only after all that it depends on.',
      Sync: 'A sync only asks for missing updates, so it can come late or twice.',
    },
    afterLoss: 'Replicas regularly tell each other which updates they have, and are then sent the missing ones.',
    afterWipe: (process) => say`Another replica still has the updates, and a sync brings them back to ${process}.`,
  }),
};

function mergesSafely(world: World): boolean {
  return statesIn(replica, world).every(
    ({ setup: { rules } }) => comparesTags(rules) && mergedCounts(rules, { mine: [1], theirs: [1] })[0] === 1,
  );
}
