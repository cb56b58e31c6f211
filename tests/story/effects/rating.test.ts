import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { allEffects } from '../../../src/story/effects/all-effects.ts';
import { ratingOf } from '../../../src/story/effects/rating.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

it.each([
  ['@900ms..950ms cut S1-S2', 'none', 'none'],
  ['@60ms..400ms pause T1', 'slower', 'fine'],
  ['@55ms crash S1', 'refused', 'harm'],
  ['@115ms crash T1', 'stuck', 'harm'],
  ['@60ms..400ms pause T1\nset S3 vote=no', expect.any(String), undefined],
])('rates the fault in %j', (lines, verdict, rating) => {
  const run = runText(`${textOf('two-phase-commit/one-transaction')}\n${lines}`);
  const { faults, endsWell } = atOnce(allEffects(run, undefined));
  expect([faults[0].verdict, ratingOf(faults[0].verdict, endsWell)]).toEqual([verdict, rating]);
});
