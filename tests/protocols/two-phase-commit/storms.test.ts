/** Random faults and timeouts. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */
import { expect, it } from 'vitest';
import { runText } from '../../support/gallery-run.ts';
import { picker } from '../../support/random-clicks.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { seeds } from '../../support/storm.ts';

function storm(seed: number): string {
  const pick = picker(seed, 'storm');
  const fault = () => {
    const who = pick(['T1', 'S1', 'S2']);
    const type = pick(['Prepare', 'Vote', 'Decision', 'AskOutcome']);
    const what = pick([
      `crash ${who}`,
      `pause ${who}`,
      `isolate ${who}`,
      `drift ${who} ppm=-800000`,
      `degrade ${who}-* delay=900ms`,
      `drop ${type}`,
      `delay ${type} by=2s`,
    ]);
    return `@${pick([0, 75, 100, 400])}ms${pick(['', '..450ms', '..1.2s'])} ${what}`;
  };
  return [
    `two-phase-commit processes=3 seed=${seed} duration=3s`,
    `network delay=5..${pick([30, 600])}ms loss=${pick([0, 0, 20])}%`,
    `set voteTimeout=${pick(['50ms', '200ms', '2s'])} termination=${pick(['coordinator', 'cooperative'])}`,
    '@50ms..2.5s every=600ms C1 write x',
    fault(),
    fault(),
  ].join('\n');
}

it('keeps its claims', { timeout: 0 }, () => {
  for (const text of seeds(100).map(storm)) expect(brokenClaims(runText(text)), text).toEqual([]);
});
