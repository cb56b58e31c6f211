import { type Clock, clockQuestions } from '../common/stamped-practice-kinds.ts';
import type { QuestionKind } from '../toolkit.ts';
import { onReceive } from './algorithm/clock.ts';
import { vectorNote } from './practice-strings.ts';

export const clock: Clock = {
  protocol: 'vector',
  takes: 'list',
  note: vectorNote,
  onReceive,
};

export const kinds: readonly QuestionKind[] = clockQuestions(clock);
