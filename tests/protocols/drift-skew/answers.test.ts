import { expect, it } from 'vitest';
import { answerAfter } from '../common/answer-after.ts';
import { answerToChange } from '../two-phase-commit/answer-of.ts';

it.each([
  ['paused', '@2s drop S3-S1.2', 'never sets its clock by a message'],
  ['quartz', '@9s drift S3 ppm=6000', 'This run was lucky. Server 3 assumes a drift of at most 5000 ppm'],
])('%s answers “%s” with its reason', (run, line, words) => {
  expect(answerAfter(`drift-skew/${run}`, line)).toContain(words);
});

it('says why a setting has its effect', () => {
  expect(answerToChange('drift-skew/quartz', 'bound=5000', 'bound=10000')).toContain('no clock drifts faster');
});
