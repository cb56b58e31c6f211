/** Random faults and up to f liars, then a calm network. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { draw } from '../../../src/core/sim/randomness.ts';
import { behaviours } from '../../../src/protocols/pbft/algorithm/lies.ts';
import { runText } from '../../support/gallery-run.ts';
import { IS_LONG, runCount } from '../../support/run-count.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';
import { SEARCH_SEEDS } from '../../support/storm.ts';

const SEEDS = Array.from({ length: runCount(12) }, (_, index) => index + 1);
/** These end only because the primary has a timer too. */
const ONCE_STUCK = [260, 276];
/** Faults of the network end by then, ms. Liars go on. */
const STORM = 1000;

function storm(seed: number, ...more: string[]): string {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(list: readonly One[]) => list[below(list.length)];
  const replicas = Array.from({ length: pick([4, 4, 4, 4, 5, 6, 7]) }, (_, index) => `S${index + 1}`);
  const liars = Array.from({ length: replicas.length === 7 ? 2 : pick([0, 1, 1, 1]) }, () =>
    pick(['S1', 'S2', pick(replicas)]),
  );
  const faults = Array.from({ length: below(8) }, () => {
    const [from, one] = [below(STORM - 300), pick(replicas)];
    const other = pick(replicas.filter((id) => id !== one));
    const what = pick([`crash ${one}`, `pause ${one}`, `isolate ${one}`, `cut ${one}->${other}`]);
    return `@${from}ms..${from + 20 + below(280)}ms ${what}`;
  });
  return [
    `pbft processes=${replicas.length} clients=4 seed=${seed} duration=30s`,
    'model process=arbitrary',
    `set viewTimeout=${pick([40, 80])}ms checkpointEvery=${pick([1, 2, 3, 10])}`,
    `set requestTimeout=${pick([50, 120])}ms maxTries=${pick([3, 20])}`,
    `@0s..${STORM}ms degrade *-* delay=1..${pick([5, 30, 60])}ms loss=${pick([0, 10, 25])}% duplicate=10%`,
    `@${below(50)}ms..900ms every=300ms C1 append x`,
    `@${below(50)}ms..900ms every=300ms C2 read x`,
    `@${below(50)}ms..900ms every=300ms C3 write y`,
    '@10s..25s every=5s C4 write z',
    ...liars.map((id) => `@${pick([0, below(STORM)])}ms corrupt ${id} behaviour=${pick(behaviours)}`),
    ...faults,
    ...more,
  ].join('\n');
}

it('keeps its claims, and answers again when the network is calm', { timeout: 0 }, () => {
  const reached = new Set<string>();
  const situations = ['equivocation', 'new-view', 'request-kept'];
  for (const seed of [...SEEDS, ...ONCE_STUCK]) {
    const text = storm(seed);
    const run = runText(text);
    expect(
      run.verdicts.map(({ holds }) => holds),
      text,
    ).toEqual([true, true]);
    const late = run.trace.operations.filter(({ client }) => client === 'C4');
    expect
      .soft(
        late.map(({ status }) => status),
        text,
      )
      .toContain('ok');
    for (const id of situations) if (matches(run, id).length > 0) reached.add(id);
  }
  expect([...reached].sort()).toEqual(situations);
});

it.runIf(IS_LONG).each(['no-commit-phase', 'small-quorums', 'first-reply'])(
  'the same storms break a claim with %s',
  { timeout: 0 },
  (flaw) => {
    expect(SEARCH_SEEDS.some((seed) => brokenClaims(runText(storm(seed, `break ${flaw}`))).length > 0)).toBe(true);
  },
);
