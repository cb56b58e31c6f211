import { expect, it } from 'vitest';
import { textOf } from '../../support/gallery-run.ts';
import { answerTo } from '../raft/answer-to.ts';

it.each([
  ['two-commands', '@100ms..600ms crash S3', 'the sequencer for'],
  ['two-commands', '@100ms partition S1,S3/S2', 'Only the sequencer can give a command its index'],
  ['two-commands', '@100ms crash S3', 'do not wait for Replica 3'],
])('in %s, the answer to "%s" says why', (run, edit, reason) => {
  expect(answerTo(textOf(`smr/${run}`), edit)).toContain(reason);
});
