/** What the figure tells of each report, and no general can see. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { byzantineGenerals } from '../../../src/protocols/byzantine-generals/index.ts';
import { reportsOf } from '../../../src/protocols/byzantine-generals/story/reports.ts';
import { scenarioOf } from '../../laws/run.ts';

function reportsIn(path: string, behaviour?: string): string[] {
  const text = byzantineGenerals.gallery.find((run) => run.path === path)?.text ?? '';
  const { scenario, protocol } = scenarioOf(
    behaviour === undefined ? text : text.replace(/behaviour=\S+/, `behaviour=${behaviour}`),
  );
  const { trace } = runToEnd(scenario, protocol);
  return [...reportsOf(trace, trace.length).values()].map(
    ({ from, to, value, isLie, outcome }) => `${from}-${to} ${value}${isLie ? ' lie' : ''} ${outcome}`,
  );
}

it('a lie is told from the word of an honest general, and so is silence', () => {
  expect(reportsIn('three-do-not-decide')).toEqual([
    'S1-S2 attack heard',
    'S1-S3 attack heard',
    'S2-S3 attack heard',
    'S3-S2 retreat lie heard',
  ]);
  expect(reportsIn('three-do-not-decide', 'silent')).toContain('S3-S2 undefined lie sent');
});

it('a late report and a rejected one were never heard', () => {
  expect(reportsIn('late-is-false')).toContain('S2-S3 attack late');
  expect(reportsIn('three-with-signatures')).toContain('S3-S2 retreat lie rejected');
});
