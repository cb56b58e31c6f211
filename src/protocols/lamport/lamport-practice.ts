import { type Clock, clockQuestions } from '../common/stamped-practice-kinds.ts';
import type { QuestionKind } from '../toolkit.ts';
import { onReceive } from './algorithm/clock.ts';
import { lamportNote } from './practice-strings.ts';

/** A few events from 0 would keep the numbers small and alike. */
const starts = [
  [0, 3, 1],
  [5, 2, 8],
  [11, 14, 7],
  [20, 19, 23],
].map((counters) => counters.map((counter, place) => `initial S${place + 1} counter=${counter}`).join('\n'));

export const clock: Clock = {
  protocol: 'lamport',
  takes: 'number',
  note: lamportNote,
  starts,
  onReceive,
};

export const kinds: readonly QuestionKind[] = clockQuestions(clock);
