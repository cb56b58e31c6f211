import { lamportNote } from '#strings/practice-topics.ts';
import type { QuestionKind } from '../../core/questions/practice.ts';
import { clockQuestions } from '../common/stamped-practice-kinds.ts';
import { onReceive, onSend, sentStamp } from './algorithm/clock.ts';

/** A few events from 0 would keep the numbers small and alike. */
const starts = [
  [0, 3, 1],
  [5, 2, 8],
  [11, 14, 7],
  [20, 19, 23],
].map((counters) => counters.map((counter, place) => `initial S${place + 1} counter=${counter}`).join('\n'));

export const kinds: readonly QuestionKind[] = clockQuestions({
  protocol: 'lamport',
  takes: 'number',
  note: lamportNote,
  starts,
  onSend,
  sentStamp,
  onReceive,
});
