/** The exam questions of Lamport clocks. */

import { paperTimestamps, safeChange } from '../../common/stamped-exam-kinds.ts';
import type { ExamKind } from '../../toolkit.ts';
import { onReceive, onSend, sentStamp } from '../algorithm/clock.ts';
import { canOccur } from './can-occur.ts';
import { changes } from './changes.ts';
import { jumpsIn, model } from './model.ts';

const paper = paperTimestamps(model, 'number', [onSend, sentStamp, onReceive], (state) => {
  const stale = state.events.filter(({ before, received = before }) => received < before);
  return stale.length * Math.max(0, jumpsIn(state).length - 1);
});

export const kinds: readonly ExamKind[] = [paper, canOccur, safeChange(model, ['clock-condition'], changes)];
