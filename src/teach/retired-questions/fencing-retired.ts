import type { QuestionKind } from '../../core/questions/practice.ts';
import { grantQuestion, renewQuestion, tokenQuestion } from './lease-kinds.ts';

export const kinds: readonly QuestionKind[] = [
  grantQuestion('fencing'),
  renewQuestion('fencing'),
  tokenQuestion('fencing'),
];
