import { expect, it } from 'vitest';
import { whyOfSetting } from '../../../src/story/answer/settings.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { answerTo } from '../raft/answer-to.ts';

it.each([
  ['three-phases', '@0s corrupt S4 behaviour=lie-to-all', 'the others are a quorum without Replica 4'],
  ['lying-backup', '@0s corrupt S3 behaviour=lie-to-all', '2 replicas lie, but PBFT tolerates only 1 of 4'],
  ['prepared-survives', '@0s crash S1', 'has asked only Replica 1 so far'],
])('in %s, the answer to "%s" says why', (run, edit, reason) => {
  expect(answerTo(textOf(`pbft/${run}`), edit)).toContain(reason);
});

it('says why a fifth replica tolerates no more liars', () => {
  const run = runText('pbft processes=5 duration=400ms\n@10ms C1 write x=red');
  const before = runText('pbft processes=4 duration=400ms\n@10ms C1 write x=red');
  expect(whyOfSetting(run, before)).toContain('one more would take 7 replicas');
});
