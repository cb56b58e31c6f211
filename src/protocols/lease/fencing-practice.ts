import type { QuestionKind } from '../../core/sim/protocol/practice.ts';
import { grantQuestion, renewQuestion, tokenQuestion } from './practice-kinds.ts';

export const kinds: readonly QuestionKind[] = [
  grantQuestion('fencing'),
  renewQuestion('fencing'),
  tokenQuestion('fencing'),
];
