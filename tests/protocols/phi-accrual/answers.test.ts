import { expect, it } from 'vitest';
import { answerAfter } from '../common/answer-after.ts';
import { answerText } from '../quorum/answer-text.ts';

it.each([
  ['crash', 'set threshold=3', 'Node 1 noticed the crash of Node 2 after 150 ms.'],
  ['exponential', '@648ms drop S2-S1.7', 'before φ reaches the threshold'],
  ['crash', '@780ms..1.68s cut S1-S2', 'φ measures only the silence'],
])('%s answers “%s” with its reason', (run, line, words) => {
  expect(answerAfter(`phi-accrual/${run}`, line)).toContain(words);
});

it('says why a setting has its effect', () => {
  expect(answerText('phi-accrual/crash', 'set threshold=1')).toContain('φ grows with any silence');
});
