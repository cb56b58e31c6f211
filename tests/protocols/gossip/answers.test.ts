import { expect, it } from 'vitest';
import { answerText } from '../quorum/answer-text.ts';

it.each([
  ['push', 'set stopAfter=7', 'the rumor can die out'],
  ['push', '@800ms crash S2', 'Every node already knows the rumor'],
])('%s with "%s" says: %s', (path, line, words) => {
  expect(answerText(`gossip/${path}`, line)).toContain(words);
});

it('does not call the source dispensable', () => {
  expect(answerText('gossip/push', '@0s..300ms isolate S1')).not.toContain('does not depend on any one node');
});

it('says why a setting has its effect', () => {
  expect(answerText('gossip/push', 'set fanout=2')).toContain('a factor of up to 3');
});
