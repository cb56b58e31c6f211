/** Random faults, then a calm end. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { draw } from '../../../src/core/sim/randomness.ts';
import { runText } from '../../support/gallery-run.ts';
import { IS_LONG, runCount } from '../../support/run-count.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';
import { SEARCH_SEEDS } from '../../support/storm.ts';
import { logsOf, lostWrites } from './read-run.ts';

const COUNT = runCount(40);
/** Faults end by then, ms. */
const STORM = 2000;

function storm(seed: number, ...more: string[]): string {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(list: readonly One[]) => list[below(list.length)];
  const servers = Array.from({ length: pick([2, 3, 3, 4, 5]) }, (_, index) => `S${index + 1}`);
  const all = ['M1', ...servers];
  const faults = Array.from({ length: 3 + below(10) }, () => {
    const [from, one] = [below(STORM - 600), pick(all)];
    const other = pick(all.filter((id) => id !== one));
    const what = pick([
      `crash ${one}`,
      `pause ${one}`,
      `isolate ${one}`,
      `cut ${one}-${other}`,
      `cut ${one}->${other}`,
    ]);
    return `@${from}ms..${from + 20 + below(580)}ms ${what}`;
  });
  return [
    `primary-backup processes=${all.length} clients=2 seed=${seed} duration=4s`,
    `set ack=${pick(['primary', 'majority', 'majority', 'all'])} reads=${pick(['primary', 'backup', 'session', 'sync'])}`,
    `set failoverTimeout=${pick([130, 200, 900])}ms minBackups=${pick([0, 0, 1])} requestTimeout=60ms maxTries=6`,
    `set ${pick(servers.slice(1))} promotable=${pick([true, true, false])}`,
    `@0s..${STORM}ms degrade *-* delay=1..${pick([5, 30, 90])}ms loss=${pick([0, 10])}% duplicate=10%`,
    ...['C1 write x', 'C1 read x', 'C2 write y', 'C2 read x'].map((op) => `@${below(99)}ms..2s every=130ms ${op}`),
    ...faults,
    ...more,
  ].join('\n');
}

const TITLE = 'with dropDead=%s keeps what its setting promises, marks each loss, and ends with equal logs';

it.each([false, true])(TITLE, { timeout: 0 }, (dropDead) => {
  let losses = 0;
  for (let seed = 1; seed <= COUNT; seed += 1) {
    const text = storm(seed, `set dropDead=${dropDead}`);
    const run = runText(text);
    const [logs, lost] = [logsOf(run), lostWrites(run)];
    expect(brokenClaims(run), text).toEqual([]);
    expect(new Set(logs.map(String)).size, text).toBe(1);
    expect(new Set(logs[0]).size, text).toBe(logs[0].length);
    if (!text.includes('ack=primary')) expect([lost, matches(run, 'acknowledged-lost')], text).toEqual([[], []]);
    if (lost.length > 0) expect(matches(run, 'acknowledged-lost'), text).not.toEqual([]);
    losses += lost.length;
  }
  expect(losses).toBeGreaterThan(0);
});

it.runIf(IS_LONG).each(['no-fencing', 'promote-behind', 'forget-epoch', 'read-without-waiting'])(
  'the same storms break a claim with %s',
  { timeout: 0 },
  (flaw) => {
    expect(SEARCH_SEEDS.some((seed) => brokenClaims(runText(storm(seed, `break ${flaw}`))).length > 0)).toBe(true);
  },
);
