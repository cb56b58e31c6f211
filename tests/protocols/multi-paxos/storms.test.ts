/** Random faults, then a calm end. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { draw } from '../../../src/core/sim/randomness.ts';
import { runText } from '../../support/gallery-run.ts';
import { IS_LONG, runCount } from '../../support/run-count.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';
import { SEARCH_SEEDS } from '../../support/storm.ts';
import { logsOf, serversAtEnd } from './read-run.ts';

const SEEDS = Array.from({ length: runCount(20) }, (_, index) => index + 1);
/** Holes are rare: these storms have one. */
const WITH_HOLES = [101, 140, 157];
/** Faults end by then, ms. */
const STORM = 1500;

function storm(seed: number, ...more: string[]): string {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(list: readonly One[]) => list[below(list.length)];
  const servers = Array.from({ length: pick([2, 3, 3, 3, 4, 5]) }, (_, index) => `S${index + 1}`);
  const faults = Array.from({ length: 3 + below(10) }, () => {
    const [from, one] = [below(STORM - 400), pick(servers)];
    const other = pick(servers.filter((id) => id !== one));
    const what = pick([
      `crash ${one}`,
      `pause ${one}`,
      `isolate ${one}`,
      `cut ${one}-${other}`,
      `cut ${one}->${other}`,
    ]);
    return `@${from}ms..${from + 20 + below(380)}ms ${what}`;
  });
  return [
    `multi-paxos processes=${servers.length} clients=3 seed=${seed} duration=2.6s`,
    `set electionTimeout=${pick(['65..110', '65..110', '150..300'])}ms heartbeat=${pick([40, 50])}ms`,
    `set requestTimeout=${pick([40, 80])}ms maxTries=${pick([2, 6])}`,
    `@0s..${STORM}ms degrade *-* delay=1..${pick([5, 30, 60])}ms loss=${pick([0, 20, 40])}% duplicate=10%`,
    // Each unanswered write doubles the work of checking its key, so the busy clients spread over many keys.
    `@${below(200)}ms..1.4s every=500ms C1 append x`,
    `@${below(200)}ms..1.4s every=300ms C1 read x`,
    ...[1, 2, 3, 4, 5, 6].flatMap((key) => ['C2', 'C3'].map((client) => `@${key * 200}ms ${client} write k${key}`)),
    '@2.2s C1 write z=last',
    ...faults,
    ...more,
  ].join('\n');
}

it('keeps its claims, and ends with all servers having applied the same log', { timeout: 0 }, () => {
  const reached = new Set<string>();
  const situations = ['no-op', 'retry-skipped', 'value-taken-over'];
  for (const seed of [...SEEDS, ...WITH_HOLES]) {
    const text = storm(seed);
    const run = runText(text);
    const logs = logsOf(run);
    expect(brokenClaims(run), text).toEqual([]);
    expect(new Set(logs.map(String)).size, text).toBe(1);
    for (const { applied } of serversAtEnd(run)) expect(applied, text).toBe(logs[0].length);
    if (text.includes('maxTries=6')) expect(logs[0], text).toContain('z=last');
    for (const id of situations) if (matches(run, id).length > 0) reached.add(id);
  }
  expect([...reached].sort()).toEqual(situations);
});

it.runIf(IS_LONG).each(['first-value', 'leave-holes', 'no-sessions'])(
  'the same storms break a claim with %s',
  { timeout: 0 },
  (flaw) => {
    expect(SEARCH_SEEDS.some((seed) => brokenClaims(runText(storm(seed, `break ${flaw}`))).length > 0)).toBe(true);
  },
);
