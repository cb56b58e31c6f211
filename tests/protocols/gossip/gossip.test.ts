/** Gossip against its Markov chain, in storms, and in the gallery. To hunt: `LIGHTCONE_RUNS=3000`. */

import { describe, expect, it } from 'vitest';
import { advance, begin, passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { spreadByMode } from '../../../src/protocols/gossip/figures/modes.ts';
import { scenarioOf } from '../../laws/run.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { events, sends, steps } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('gossip');
const seeds = (count) => Array.from({ length: count }, (_, index) => index + 1);
const verdict = (simulation) => simulation.verdicts[0];
const lastRound = (simulation) => Math.floor(steps(simulation, 'learn').at(-1).at / 100_000) + 1;

function untilAllKnow(text) {
  const { scenario, protocol } = scenarioOf(text);
  let simulation = begin(scenario, protocol);
  for (let at = 99_000; !verdict(simulation).holds && at < scenario.duration; at += 100_000)
    simulation = advance(simulation, at);
  return simulation;
}

/** The expected rounds of push, where each informed node calls one of the n − 1 others, all at the same time. */
function expectedRounds(n) {
  const from = { [n]: 0 };
  for (let informed = n - 1; informed >= 1; informed -= 1) {
    // `gained[k]`: the chance that the calls so far have reached k new nodes.
    let gained = [1];
    for (let call = 0; call < informed; call += 1) {
      const hit = (k) => (n - informed - k) / (n - 1);
      gained = [...gained, 0].map((chance, k, all) => chance * (1 - hit(k)) + (all[k - 1] ?? 0) * hit(k - 1));
    }
    const later = gained.reduce((sum, chance, k) => sum + (k === 0 ? 0 : chance * (from[informed + k] ?? 0)), 0);
    from[informed] = (1 + later) / (1 - gained[0]);
  }
  return from[1];
}

it.each([
  [4, 3.19],
  [8, 5.38],
  [16, 7.41],
])('push reaches %d nodes in %d rounds on average', { timeout: 0 }, (n, mean) => {
  expect(expectedRounds(n)).toBeCloseTo(mean, 2);
  const runs = seeds(runCount(60)).map((seed) => untilAllKnow(`gossip processes=${n} seed=${seed}`));
  const measured = runs.reduce((sum, one) => sum + lastRound(one), 0) / runs.length;
  // Three standard errors: the standard deviation is below 1.4 rounds.
  expect(Math.abs(measured - mean)).toBeLessThan((3 * 1.4) / Math.sqrt(runs.length));
});

it('reaches all after a storm, each node once, and only through a node that knew', { timeout: 0 }, () => {
  for (const seed of seeds(runCount(12))) {
    const pick = (name, low, high) => drawWithin(seed, name, [low, high]);
    const n = pick('n', 2, 9);
    const faults = seeds(4).map((index) => {
      const [from, kind] = [pick(`from/${index}`, 0, 400), ['crash', 'isolate', 'pause'][pick(`kind/${index}`, 0, 2)]];
      return `@${from}ms..${from + pick(`for/${index}`, 1, 400)}ms ${kind} S${pick(`who/${index}`, 1, n)}`;
    });
    const text = [
      `gossip processes=${n} seed=${seed} duration=4s`,
      `set mode=${['push', 'pull', 'push-pull'][seed % 3]} fanout=${pick('fanout', 1, 3)}`,
      '@0s..800ms degrade *-* loss=40% duplicate=20% delay=1..200ms',
      ...faults,
    ].join('\n');
    const simulation = runText(text);
    const order = ['S1', ...steps(simulation, 'learn').map(({ process }) => process)];
    expect([verdict(simulation).holds, order.length, new Set(order).size], text).toEqual([true, n, n]);
    for (const { process, detail } of steps(simulation, 'learn'))
      expect(order.indexOf(detail.from), text).toBeLessThan(order.indexOf(process));
  }
});

it('passes the rumor on by one hop in a round, however fast the network is', () => {
  for (const seed of seeds(10)) {
    const learned = steps(runText(`gossip seed=${seed} duration=500ms\nset mode=push-pull fanout=2`), 'learn');
    const roundOf = (id) => learned.find(({ process }) => process === id)?.detail.round ?? 0;
    for (const { detail } of learned) expect(roundOf(detail.from)).toBeLessThan(detail.round);
  }
});

it('calls each other node once where the fan-out is larger than the group', () => {
  const simulation = runText('gossip processes=4 duration=50ms\nset fanout=9');
  expect(
    sends(simulation, 'Push')
      .map(({ to }) => to)
      .sort(),
  ).toEqual(['S2', 'S3', 'S4']);
});

describe('the gallery', () => {
  const totals = ({ scenario, protocol }) =>
    spreadByMode(scenario, protocol).map(({ spread }) => [
      spread.length - 1,
      spread.at(-1).informed,
      spread.at(-1).sent,
    ]);

  it('compares the modes by rounds and messages, as their own runs give them', () => {
    expect(totals(run('side-by-side'))).toEqual([
      [9, 16, 81],
      [7, 16, 88],
      [4, 16, 75],
    ]);
    expect(events(run('side-by-side'), 'send').filter(({ at }) => at < 400_000)).toHaveLength(75);
  });

  it('compares a long run that never ends only as far as it has computed it', () => {
    const { scenario, protocol } = runText('gossip duration=1s\n@0s isolate S2');
    for (const [rounds, informed] of totals({ scenario: { ...scenario, duration: 600_000_000 }, protocol })) {
      expect(informed).toBe(7);
      expect(rounds).toBeLessThan(400);
    }
  });

  it.each([
    ['push', '', 8],
    ['push', 'set mode=push-pull', 4],
    ['push', 'set fanout=2', 3],
    ['curve', 'set fanout=3', 3],
    ['curve', '@150ms crash S1', 9],
    ['pull', '', 5],
    ['pull', '@150ms crash S1', 6],
    ['faults', '', 8],
    ['faults', 'set fanout=2', 4],
    ['stop-early', 'set mode=push-pull', 4],
  ])('%s with "%s" reaches all in %d rounds', (path, line, rounds) => {
    const simulation = edited(path, ['\nnetwork', `\n${line}\nnetwork`]);
    expect([verdict(simulation).holds, lastRound(simulation)]).toEqual([true, rounds]);
  });

  it('promises nothing where nodes stop, and says "never" only when the last push has arrived', () => {
    const simulation = run('stop-early');
    expect(verdict(simulation)).toMatchObject({ holds: null, message: expect.stringMatching(/^Nothing is.*S3\.$/) });
    const note = (ms) => contentOf(simulation, passingWorld(simulation, ms * 1000)).cards[2].note;
    expect([note(720), note(820)]).toEqual(['', 'will never hear']);
  });
});
