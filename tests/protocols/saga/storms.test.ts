/** Random faults, then a calm end. A few runs here; to hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { draw } from '../../../src/core/sim/randomness.ts';
import { PRICE, SERVICES } from '../../../src/protocols/saga/algorithm/options.ts';
import { runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const SEEDS = Array.from({ length: runCount(30) }, (_, index) => index + 1);

function storm(seed: number): string {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(list: readonly One[]) => list[below(list.length)];
  const faults = Array.from({ length: 1 + below(6) }, () => {
    const from = below(700);
    return `@${from}ms..${from + 1 + below(300)}ms ${pick(['crash', 'crash', 'pause', 'isolate'])} ${pick(SERVICES)}`;
  });
  const order = () => `@${below(600)}ms ${pick(['C1', 'C2'])} order item=${pick(['book', 'lamp'])}`;
  return [
    `saga clients=2 seed=${seed} duration=4s`,
    `set balance=${pick([0, 50, 100, 500])} books=${below(4)} lamps=${below(2)} maxTries=${pick([1, 4])}`,
    `set relayDelay=${pick([1, 20])}ms resend=${pick([30, 100])}ms`,
    `@0s..1s degrade *-* delay=1..${pick([10, 150])}ms loss=${pick([0, 30])}% duplicate=${pick([0, 30])}%`,
    ...Array.from({ length: 4 }, order),
    ...faults,
  ].join('\n');
}

it('every order ends, and money and stock change by the confirmed orders alone', { timeout: 0 }, () => {
  for (const seed of SEEDS) {
    const text = storm(seed);
    const run = runText(text);
    expect(
      run.verdicts.map(({ holds }) => holds),
      text,
    ).toEqual([true, true, true, true]);
    const count = (outcome: string) => steps(run, 'decide').filter(({ detail }) => detail.outcome === outcome).length;
    const [, payments, stock] = worldAt(run, run.reached).processes.map(({ snapshot }) => snapshot.context);
    expect(payments.options.balance - payments.balance, text).toBe(PRICE * count('confirmed'));
    expect(stock.options.books + stock.options.lamps - stock.books - stock.lamps, text).toBe(count('confirmed'));
    expect(count('created'), text).toBeLessThanOrEqual(run.trace.operations.length);
  }
});

it.each(['no-outbox', 'compensation-not-idempotent', 'no-compensation'])('the same storms find %s', (flaw) => {
  expect(SEEDS.some((seed) => brokenClaims(runText(`${storm(seed)}\nbreak ${flaw}`)).length > 0)).toBe(true);
});
