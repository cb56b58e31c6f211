/** An event that comes late is not told as if it were news, or the act of a process that is down. */
import { expect, it } from 'vitest';
import { sentenceOf } from '../../src/story/moments/moment.ts';
import { runText, textOf } from '../support/gallery-run.ts';

it.each([
  ['primary-backup/forget-epoch', '', /rejects the log of S1\.$/],
  [
    'craq/reply-from-head',
    '@961ms..2.461s pause S3\n@2.555s..3.08s crash C1\n@1.301s..2.591s cut M1-C2',
    /as the tail of an old chain/,
  ],
  ['fencing/write-in-flight', '@2.494s isolate K1\n@1.497735s drop S2-K1.5', /before it crashed, and/],
  ['consensus/two-proposers', '@130ms..630ms pause A2', /chosen already/],
])('%s with %j says %s', (path, faults, words) => {
  const run = runText(`${textOf(path)}\n${faults}`);
  const sentences = Array.from({ length: run.trace.length }, (_, id) => String(sentenceOf(run, id) ?? ''));
  expect(sentences.some((one) => words.test(one))).toBe(true);
});
