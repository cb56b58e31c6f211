import { expect, it } from 'vitest';
import { answerAfter } from '../common/answer-after.ts';

it.each([['both-drift', '@201ms crash S1', 'jobs are timed with the monotonic clock.']])(
  '%s answers “%s” with its reason',
  (run, line, words) => {
    expect(answerAfter(`monotonic/${run}`, line)).toContain(words);
  },
);
