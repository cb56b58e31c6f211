import type { QuestionKind } from '../../core/questions/practice.ts';
import { grantQuestion, renewQuestion, versionQuestion } from './lease-kinds.ts';

export const kinds: readonly QuestionKind[] = [
  grantQuestion('lease'),
  renewQuestion('lease'),
  versionQuestion('lease'),
];

export const releasedOrder = ['grant', 'valid-until', 'renew', 'check-version'];
