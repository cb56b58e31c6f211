import { expect, it } from 'vitest';
import { answerText } from '../quorum/answer-text.ts';

it.each([['one-replica', '@2s wipe S2', 'gossip brings them back']])('%s with "%s" says: %s', (path, line, words) => {
  expect(answerText(`dvv/${path}`, line)).toContain(words);
});
