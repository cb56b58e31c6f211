import { expect, it } from 'vitest';
import { compare } from '../../../src/core/model/trace/causality.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, sends, stepsBy } from '../../support/run-queries.ts';
import { dice, seeds } from '../../support/storm.ts';

function storm(seed: number, settings: string, hasFaults: boolean): string {
  const { within, oneOf, processes, some, fault } = dice(seed, 2, 5);
  return [
    `broadcast processes=${processes.length} seed=${seed} duration=2s`,
    `network delay=1..${within(5, 200)}ms transport=${hasFaults ? oneOf('datagram', 'reliable') : 'datagram'}`,
    `set chatter=${hasFaults ? within(0, 2) : 0}`,
    settings,
    ...some(2, 8, () => `@${within(1, 400)}ms trigger ${oneOf(...processes)} timer=${oneOf('ask', 'suggest')}`),
    ...some(0, hasFaults ? 4 : 0, () => fault()),
  ].join('\n');
}

const ORDERS = ['best-effort', 'reliable', 'fifo', 'causal', 'total'];

it('no order breaks a claim, and without faults all deliver everything', { timeout: 0 }, () => {
  for (const seed of seeds(30)) {
    const hasFaults = seed % 3 > 0;
    const text = storm(seed, `set order=${ORDERS[seed % 5]}`, hasFaults);
    const run = runText(text);
    expect(brokenClaims(run), text).toEqual([]);
    if (hasFaults) continue;
    expect(stepsBy(run, 'deliver'), text).toHaveLength(
      stepsBy(run, 'broadcast').length * run.scenario.processes.length,
    );
  }
});

/** Each pair of broadcasts, the earlier first: what the kernel's clocks say, and what the protocol does. */
function pairsOf(run) {
  const posts = new Map(sends(run, 'Post').map(({ payload }) => [`${payload.sender}.${payload.number}`, payload]));
  const deliveries = stepsBy(run, 'deliver');
  const when = (who, { detail }) => deliveries.find((one) => one.process === who && one.detail.id === detail.id).id;
  const all = stepsBy(run, 'broadcast');
  const isHolding = ({ id, process }) =>
    stepsBy(run, 'hold', process).some((held) => held.id < id && when(process, held) > id);
  return all.flatMap((second, index) =>
    all.slice(0, index).map((first) => ({
      happenedBefore: compare(run.trace, first.id, second.id) === 'before',
      isNeeded:
        posts.get(second.detail.id).needs?.[run.scenario.processes.indexOf(first.process)] >=
        posts.get(first.detail.id).number,
      isKept: run.scenario.processes.every((who) => when(who, first) < when(who, second)),
      followsHolding: all.slice(0, index + 1).some(isHolding),
    })),
  );
}

// The trace also orders events through relays and held messages, which the chat has not seen. Without those it is exact.
it('causal order is the happened-before of the trace', { timeout: 0 }, () => {
  const pairs = (settings) => seeds(15).flatMap((seed) => pairsOf(runText(storm(seed, settings, false))));
  const direct = pairs('set order=causal\nbreak no-relay').filter(({ followsHolding }) => !followsHolding);
  expect(direct.filter(({ happenedBefore, isNeeded }) => happenedBefore !== isNeeded)).toEqual([]);
  expect(direct.filter(({ happenedBefore, isKept }) => happenedBefore && !isKept)).toEqual([]);
  expect(new Set(direct.map(({ happenedBefore }) => happenedBefore))).toEqual(new Set([true, false]));
  const needed = pairs('set order=causal').filter(({ isNeeded }) => isNeeded);
  expect(needed.length).toBeGreaterThan(50);
  expect(needed.filter(({ happenedBefore, isKept }) => !happenedBefore || !isKept)).toEqual([]);
  expect(pairs('set order=best-effort').some(({ happenedBefore, isKept }) => happenedBefore && !isKept)).toBe(true);
});
