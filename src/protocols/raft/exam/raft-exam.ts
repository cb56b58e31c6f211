/** The exam questions of Raft. */

import type { ExamKind } from '../../toolkit.ts';
import { canOccur } from './can-occur.ts';
import { changes } from './changes.ts';
import { entryFates } from './entry-fates.ts';
import { fillIn } from './fill-in.ts';
import { nextLeader } from './next-leader.ts';

export const kinds: readonly ExamKind[] = [fillIn, canOccur, nextLeader, entryFates, changes];
