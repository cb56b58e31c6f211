import { expect, it } from 'vitest';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { outcome } from '../../../src/protocols/nakamoto/story/outcome.ts';
import { measures } from '../../../src/protocols/nakamoto/story/work.ts';
import { topicFiles } from '../../../src/protocols/topics.ts';
import { runText } from '../../support/gallery-run.ts';
import { events, steps } from '../../support/run-queries.ts';

const ATTACK = '@1s trigger M1 timer=attack';
const PAY = '@1s trigger M1 timer=pay';

it.each([
  ['one block undoes the payment', [ATTACK, '@1.5s trigger M1 timer=mine'], ['deliver', 'undo'], 'allowed'],
  [
    'a restart does not hide the loss',
    [ATTACK, '@1.1s..1.2s crash S1', '@1.5s trigger M1 timer=mine'],
    ['deliver', 'undo'],
    'allowed',
  ],
  ['an honest payment is confirmed later', [PAY, '@1.5s trigger M2 timer=mine'], ['deliver'], 'fine'],
  [
    'a block without the payment undoes nothing',
    [PAY, '@0s drop M1-M2.1', '@1.5s trigger M2 timer=mine'],
    ['deliver'],
    'open',
  ],
])('with zero confirmations, %s', (_, lines, acts, result) => {
  const run = runText(
    ['nakamoto processes=M1,M2,S1 duration=4s', 'set mining=manual confirmations=0', ...lines].join('\n'),
  );
  const world = passingWorld(run, run.reached);
  const names = events(run, 'step').map(({ name }) => name);
  expect(steps(run, 'deliver')[0].detail).toEqual({ payer: 'M1', block: null, confirmations: 0 });
  expect(names.filter((name) => ['deliver', 'undo', 'regain'].includes(name))).toEqual(acts);
  expect([outcome(world, run).result, measures(world, run)[0].value]).toEqual([result, result === 'allowed' ? 1 : 0]);
});

it('has no eclipse attack, and says so', () => {
  const run = runText(`nakamoto processes=M1,S1,M2 duration=60s
set shares=20,80 confirmations=2
@0s..40s partition M1,S1/M2
@100ms trigger M1 timer=attack`);
  expect(steps(run, 'deliver')[0].at).toBeGreaterThan(steps(run, 'abandon')[0].at);
  expect(topicFiles.get('nakamoto').differs.join(' ')).toContain('eclipse attack');
});
