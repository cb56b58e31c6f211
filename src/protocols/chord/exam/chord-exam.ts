/** The exam questions of Chord. */

import type { ExamKind } from '../../toolkit.ts';
import { occurFingers } from './finger-tables.ts';
import { paperJoins } from './joins.ts';
import { occurPath, paperLookups } from './lookups.ts';

export const kinds: readonly ExamKind[] = [paperLookups, paperJoins, occurPath, occurFingers];
