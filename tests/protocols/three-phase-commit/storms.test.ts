/** Random faults, then a calm end. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { draw } from '../../../src/core/sim/randomness.ts';
import { runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, matches, steps } from '../../support/run-queries.ts';

const SEEDS = Array.from({ length: runCount(40) }, (_, index) => index + 1);

/** With `crashesOnly`, delays stay within the timeouts, and only a crash loses messages. */
function storm(seed: number, crashesOnly: boolean): string {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(list: readonly One[]) => list[below(list.length)];
  const all = ['T1', ...Array.from({ length: pick([1, 2, 3, 3, 4]) }, (_, index) => `S${index + 1}`)];
  const faults = Array.from({ length: 1 + below(6) }, (_, index) => {
    const [from, one] = index === 0 ? [30 + below(150), 'T1'] : [below(700), pick(all)];
    const other = pick(all.filter((id) => id !== one));
    const span = `@${from}ms..${from + 1 + below(pick([30, 600]))}ms`;
    if (!crashesOnly)
      return `${span} ${pick([`crash ${one}`, `pause ${one}`, `isolate ${one}`, `cut ${one}->${other}`])}`;
    // The cut loses what it sent last: a crash in the middle of a broadcast.
    return `${span} crash ${one}\n@${from}ms..${from + 1}ms cut ${one}->${other}`;
  });
  return [
    `three-phase-commit processes=${all.length} clients=2 seed=${seed} duration=3.5s`,
    `network delay=1..45ms duplicate=${pick([0, 20])}%`,
    `set maxTries=2 coordinatorTimeout=${pick([150, 200])}ms`,
    `set S1 vote=${pick(['yes', 'yes', 'yes', 'yes', 'no'])}`,
    ...(crashesOnly ? [] : [`@0s..1s degrade *-* delay=1..${pick([45, 150])}ms loss=${pick([0, 20])}%`]),
    '@0s..600ms every=300ms C1 write x',
    `@${below(500)}ms C2 write y=1`,
    ...faults,
  ].join('\n');
}

/** The yes votes on which their process never decided. */
function undecided(run): string[] {
  const name = ({ process, detail }) => `${process}/${detail.txn}`;
  const decided = new Set(steps(run, 'decide').map(name));
  return [...steps(run, 'begin'), ...steps(run, 'vote')].map(name).filter((one) => !decided.has(one));
}

it('with crashes alone, everybody decides, and all decide the same', { timeout: 0 }, () => {
  let takeOvers = 0;
  for (const seed of SEEDS) {
    const text = storm(seed, true);
    const run = runText(text);
    expect(
      run.verdicts.map(({ holds }) => holds),
      text,
    ).toEqual([true, true, true]);
    expect(undecided(run), text).toEqual([]);
    takeOvers += matches(run, 'take-over').length;
  }
  expect(takeOvers).toBeGreaterThan(SEEDS.length / 4);
});

it('with any faults, everybody decides, and only a wrong suspicion splits a decision', { timeout: 0 }, () => {
  let mistakes = 0;
  for (const seed of SEEDS) {
    const text = storm(seed, false);
    const run = runText(text);
    expect(brokenClaims(run), text).toEqual([]);
    expect(undecided(run), text).toEqual([]);
    mistakes += matches(run, 'wrong-suspicion').length;
  }
  expect(mistakes).toBeGreaterThan(0);
});
