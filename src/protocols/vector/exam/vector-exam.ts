/** The exam questions of vector clocks. */

import { paperTimestamps, safeChange } from '../../common/stamped-exam-kinds.ts';
import type { ExamKind } from '../../toolkit.ts';
import { onReceive, onSend, sentStamp } from '../algorithm/clock.ts';
import { changes } from './changes.ts';
import { latestVectors } from './latest-vectors.ts';
import { model, type VectorState } from './model.ts';
import { nextVector } from './next-vector.ts';

/** Counts the entries that a receiver learns through a third process. */
function relayedEntries({ processes, events }: VectorState): number {
  return events.flatMap(({ before, received = [], from }) =>
    received.filter((count, place) => processes[place] !== from && count > (before[place] ?? 0)),
  ).length;
}

export const kinds: readonly ExamKind[] = [
  paperTimestamps(model, 'list', [onSend, sentStamp, onReceive], relayedEntries),
  latestVectors,
  nextVector,
  safeChange(model, ['before-is-less', 'less-is-before'], changes),
];
