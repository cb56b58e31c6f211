/** A limit of the lab breaks no claim. */
import { expect, it } from 'vitest';
import { failureIn, RANK } from '../../../src/analysis/explore/breaking/blame.ts';
import { advance, amend, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runOf } from '../../support/failing-changes.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const DOUBLING = 'lamport; rule on-receive "clock + received + 1"';

it('a run whose numbers run out says so, and is no failure for a search', () => {
  const run = runOf(DOUBLING);
  expect(run.verdicts.filter(({ holds }) => holds !== null)).toEqual([]);
  expect(outcomeOf(run)).toMatchObject({ result: 'open', text: expect.stringContaining('a limit of the lab') });
  expect(failureIn(run.scenario, run.protocol, RANK.none)).toBeUndefined();
});

it('a claim that broke before the limit stays broken', () => {
  const run = runOf(`${DOUBLING}; rule on-local "clock"`);
  expect(run.overflow).toBeDefined();
  expect(brokenClaims(run)).toContain('clock-condition');
});

it.each([500_000, 12_000_000])('an edit of the duration to %i µs is judged like a new run', (duration) => {
  const run = runOf(DOUBLING);
  const scenario = { ...run.scenario, duration };
  expect(advance(amend(run, scenario), duration).verdicts).toEqual(runToEnd(scenario, run.protocol).verdicts);
});
