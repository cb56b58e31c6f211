import { vectorNote } from '#strings/practice-topics.ts';
import type { QuestionKind } from '../../core/questions/practice.ts';
import { clockQuestions } from '../common/stamped-practice-kinds.ts';
import { onReceive, onSend, sentStamp } from './algorithm/clock.ts';

export const kinds: readonly QuestionKind[] = clockQuestions({
  protocol: 'vector',
  takes: 'list',
  note: vectorNote,
  onSend,
  sentStamp,
  onReceive,
});
