import { expect, it } from 'vitest';
import { summaryOf } from '../../../../src/app/player/effects/effect-summary.ts';
import { titleOf } from '../../../../src/app/player/offers/fault-title.ts';
import { runText } from '../../../support/gallery-run.ts';

const steps = [{ text: 'A vote is lost.' }, { text: 'S1 times out.' }];
const effect = { path: [1, 2], steps, result: '1 write waits. S2 is down.' };

it.each([
  ['', 'cause', 'A vote is lost. 1 write waits. S2 is down.'],
  ['S2 is down. No claim is broken.', 'result', '1 write waits.'],
  ['11 write waits.', 'result', '1 write waits. S2 is down.'],
  [effect.result, 'result', 'A vote is lost.'],
])('does not repeat the outcome “%s”', (outcome, extent, text) => {
  expect(summaryOf(effect, outcome, extent)).toBe(text);
});

it('tells all steps if there is no path to show', () => {
  expect(summaryOf({ ...effect, path: [] }, effect.result, 'result')).toBe('A vote is lost. S1 times out.');
});

it('names an edit as its clip does', () => {
  const fault = { kind: 'drop', message: 'S4-S1.20', at: 0 };
  expect(titleOf(runText('raft duration=10ms'), fault)).toBe('Lost message: S4 → S1');
});
