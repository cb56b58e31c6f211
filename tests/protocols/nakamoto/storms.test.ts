/** Random faults and frauds. To hunt: `LIGHTCONE_RUNS=3000 npx vitest run tests/protocols/nakamoto/storms`. */
import { expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/nakamoto/algorithm/messages.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { dice, seeds } from '../../support/storm.ts';

function storm(seed: number): string {
  const { within, oneOf, processes, some, fault } = dice(seed, 2, 6);
  const at = () => `@${within(1, 500)}ms`;
  const lines = [
    `nakamoto processes=${processes} seed=${seed} duration=1.5s`,
    `network delay=1..${oneOf(5, 40)}ms transport=${oneOf('datagram', 'datagram', 'reliable')}`,
    `set blockInterval=50ms confirmations=${within(0, 3)} giveUpBehind=${within(1, 5)}`,
    ...some(2, 8, () => fault()),
    ...some(0, 2, () => `${at()} wipe ${oneOf(...processes)}`),
    ...some(
      2,
      8,
      () => `${at()} trigger ${oneOf(...processes.slice(1))} timer=${oneOf('mine', 'pay', 'attack', 'spendAgain')}`,
    ),
    ...processes.map((id) => `@600ms restart ${id}`),
  ];
  // All but S1 are miners.
  return lines.join('\n').replace(/S([2-6])/g, 'M$1');
}

it('keeps its claims, and gives each block an id of its own', { timeout: 0 }, () => {
  for (const text of seeds(60).map(storm)) {
    const run = runText(text);
    const ids = stepsIn('mine', run.trace).map(({ detail }) => detail.block.id);
    expect([run.status, brokenClaims(run), new Set(ids).size], text).toEqual(['finished', [], ids.length]);
  }
});
