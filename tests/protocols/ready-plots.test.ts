/** The ready plots meet the formulas, and show what their notes say. */

import { expect, it } from 'vitest';
import { meanOf } from '../../src/core/base/mean.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { readyPlots } from '../../src/protocols/ready-plots.ts';
import { measuresOf } from '../../src/story/effects/measures.ts';
import { tellPlot } from '../../src/story/plot/tell-plot.ts';
import { variantsOf } from '../../src/story/plot/variants.ts';
import { scenarioOf } from '../laws/run.ts';
import { runText } from '../support/gallery-run.ts';
import { estimatesOf, plotOf } from '../support/plot.ts';
import { casesPerProtocol } from '../support/run-count.ts';

const MS = 1000;

/** The typical values of both measures, and each row's values of the first. */
async function compute(id, seeds, changes = {}) {
  const { text, published } = readyPlots.find((one) => one.id === id);
  const plot = await plotOf(text, { seeds: Math.max(seeds, casesPerProtocol(seeds)), ...changes });
  const [typical, beside] = plot.metrics.map((_, index) => estimatesOf(plot, index).map(({ value }) => value));
  return { plot, published, typical, beside, rows: plot.dots.map((dots) => dots.map(({ values }) => values[0])) };
}

function expectNear(values, expected, share) {
  expect(values).toHaveLength(expected.length);
  for (const [row, value] of values.entries())
    expect(Math.abs(value / expected[row] - 1), `${value} against ${expected[row]}`).toBeLessThan(share);
}

/** For an exact formula: each row's mean is within three standard errors. */
function expectMeans(rows, expected) {
  for (const [row, wanted] of expected.entries()) {
    const mean = meanOf(rows[row]);
    const variance = meanOf(rows[row].map((value) => (value - mean) ** 2));
    expect(Math.abs(mean - wanted), `${mean} against ${wanted}`).toBeLessThan(
      3 * Math.sqrt(variance / (rows[row].length - 1)),
    );
  }
}

it.each(readyPlots)(
  '$id has known topics, valid rows, and a published value or dash for each',
  ({ text, topics, published }) => {
    const run = scenarioOf(text);
    const variants = variantsOf(run, run.scenario.plot.vary, catalog);
    expect(topics.length > 0 && topics.every((id) => catalog(id))).toBe(true);
    expect(variants.value.flatMap(({ warnings }) => warnings)).toEqual([]);
    expect([0, variants.value.length]).toContain(published.length);
  },
);

it('limits short connections to the sockets for each TIME-WAIT, and a pool only to the load', async () => {
  const { typical } = await compute('socket-limit', 2);
  expectNear(
    typical,
    [2, 1 / 0.3, 10, 20].flatMap((load) => [Math.min(load, 8 / 2.09), load]),
    0.06,
  );
});

it('leaves fewer responses behind a slow one with each further pipeline', async () => {
  const { typical, beside } = await compute('pipelines', 4);
  // Blocked resources are complete after 750 ms, 780 ms and so on. The others share the line from 190 ms.
  const times = [
    [750, 780, 810, 840, 870],
    [220, 250, 280, 750, 780],
    [240, 250, 300, 310, 750],
    [300, 310, 320, 330, 340],
  ];
  expectNear(
    typical,
    times.map((row) => meanOf(row) * MS),
    0.03,
  );
  expect(beside).toEqual([1, 2, 3, 6]);
});

it('keeps the delay of a circuit constant, and uses more of the line with packets', async () => {
  const { typical, beside } = await compute('delay-or-utilization', 6);
  expect(typical.filter((_, row) => row % 2 === 1)).toEqual(Array(4).fill(42 * MS));
  expect(typical[6]).toBeGreaterThan(4 * 42 * MS);
  // The call takes a quarter. Each of three senders fills `burst` slots, at its gap, and then is idle for 350 ms.
  const share = (burst, gap) => Math.min(1, 0.25 + (3 * burst * 10) / (burst * gap + 350));
  expectNear(
    beside,
    [3, 6, 9, 12].flatMap((burst) => [share(burst, 10), share(burst, 40)]),
    0.12,
  );
});

it('elects a leader as in figure 16 of the Raft paper, but only with the fitted delay', async () => {
  const vary = { electionTimeout: ['150..155ms', '150..300ms'] };
  const { typical, published } = await compute('election-timeouts', 150, { vary });
  // The earlier timeout of the two servers that can win, and a round trip. Half a heartbeat has passed at the crash.
  expectNear(typical, [published[1], (150 + 150 * (1 - Math.SQRT1_2) + 5.5 - 37.5) * MS], 0.1);
  const slow = await compute('election-timeouts', 30, {
    vary: { electionTimeout: ['150..155ms'], delay: ['5..10ms'] },
  });
  expect(slow.typical[0]).toBeGreaterThan(1000 * MS);
});

it('suspects wrongly after each series of losses that outlasts the timeout', async () => {
  // Three losses in a row happen about once in a run, so their mean needs many runs.
  const { rows, beside } = await compute('detector-timeouts', 240);
  expectMeans(
    rows,
    [1, 2, 3].map((losses) => 200 * 0.8 * 0.2 ** losses),
  );
  expectNear([beside[2] - beside[1], beside[3] - beside[2]], [100 * MS, 100 * MS], 0.1);
});

it('has stale reads exactly where R + W ≤ N', async () => {
  const { typical, beside } = await compute('stale-reads', 15);
  expect(typical.map((stale) => stale > 0)).toEqual([1, 2, 3].flatMap((w) => [1, 2, 3].map((r) => r + w <= 3)));
  expect(beside[2]).toBeGreaterThan(2 * beside[0]);
});

it('pushes a rumor in log₂ n + ln n rounds, within the bounds of Doerr and Künnemann', async () => {
  const { typical } = await compute('gossip-rounds', 15);
  for (const [index, nodes] of [4, 8, 16].entries()) {
    const [push, pull, both] = typical.slice(3 * index);
    const constant = push - Math.log2(nodes) - Math.log(nodes);
    expect(constant).toBeGreaterThan(-1.116);
    expect(constant).toBeLessThan(2.765);
    expect(both).toBeLessThan(Math.min(push, pull));
  }
});

it('reads as fast as the busiest server allows, after its heartbeats', async () => {
  const { plot, typical } = await compute('read-throughput', 6, {
    vary: { clients: ['8'], protocol: ['chain', 'craq', 'raft'] },
  });
  expect(tellPlot(plot)).toMatch(/, with clients = 8: the mean is \S+ with CRAQ, and \S+ with Raft\.$/);
  expectNear(typical, [500 - 20, 3 * (500 - 20), (500 - 40) / 3], 0.03);
});

it('waits twice for a slow server in a chain, and in Raft only if it leads', async () => {
  const { typical, rows } = await compute('slow-server', 6);
  expectNear([typical[3] - typical[0], typical[4] - typical[1]], [8 * MS, 8 * MS], 0.15);
  const leads = await compute('slow-server', 6, { measure: 'process of last step role role=leader = S2', vary: {} });
  expect(rows[8].map((wait) => wait > 15 * MS)).toEqual(leads.rows[0]);
});

it('answers the whole load below saturation, and less than the capacity beyond it', async () => {
  const { typical } = await compute('saturation', 2);
  expectNear(
    typical.slice(0, 6),
    [60, 60, 40, 40, 32, 32].map((interval) => 3000 / interval),
    0.06,
  );
  expect(typical[8]).toBeLessThan(10);
  expect(typical[9]).toBeGreaterThan(50);
  expect(typical[9]).toBeLessThan(typical[5]);
});

it('waits 2ε to commit', async () => {
  const { typical, published } = await compute('commit-wait', 2);
  expect(published).toEqual([1, 4, 7, 20].map((epsilon) => 2 * epsilon * MS));
  expectNear(typical, published, 0.001);
});

it('meets the supermarket model, with six servers', async () => {
  const { typical, published } = await compute('two-choices', 8);
  const withTwo = (load) => [1, 2, 3, 4, 5, 6, 7].reduce((sum, i) => sum + load ** (2 ** i - 2), 0);
  const serviceTimes = [0.5, 0.7, 0.9].flatMap((load) => [1 / (1 - load), withTwo(load)]);
  expectNear(
    published,
    serviceTimes.map((times) => times * 100 * MS),
    0.005,
  );
  expectNear(typical.slice(0, 4), published.slice(0, 4), 0.2);
  // At load 0.9 the limit is far off. These are the medians of a plain simulation of six queues that begin empty.
  expectNear(typical.slice(4), [758 * MS, 300 * MS], 0.2);
});

it('meets the throughput equation of RFC 3448', async () => {
  const { typical, published } = await compute('tcp-loss', 6);
  const perRoundTrip = (p) => 1 / (Math.sqrt((2 * p) / 3) + 4 * 3 * Math.sqrt((3 * p) / 8) * p * (1 + 32 * p * p));
  expectNear(
    published,
    [0.01, 0.02, 0.05, 0.1].map((loss) => 100 * 10 * perRoundTrip(loss)),
    0.001,
  );
  expectNear(typical, published, 0.3);
});

it('probes a crashed SWIM node after a geometric number of periods', async () => {
  const { rows } = await compute('first-detection', 40);
  expectMeans(
    rows,
    [3, 7, 15].map((others) => 1 / (1 - (1 - 1 / others) ** others)),
  );
});

it('lets a double spend succeed as often as the race of the two chains predicts', async () => {
  const q = 0.3;
  const odds = (1 - q) / q;
  const chance = (wanted, honest = 0, secret = 0) => {
    if (secret > wanted) return 1;
    // The gambler's ruin, between six blocks behind and one ahead.
    if (honest === wanted) return (odds ** (secret - honest + 6) - 1) / (odds ** 7 - 1);
    return q * chance(wanted, honest, secret + 1) + (1 - q) * chance(wanted, honest + 1, secret);
  };
  const { rows } = await compute('double-spend', 600);
  expectMeans(
    rows,
    [1, 3, 5].map((wanted) => chance(wanted)),
  );
});

// Chord has no ready plot, since its routes are the same with every seed.
it('finds a key among 16 Chord nodes in about ½ log₂ n hops', () => {
  const { processes } = scenarioOf('chord processes=16').scenario;
  const lookups = processes.flatMap((node, index) =>
    Array.from({ length: 16 }, (_, step) => `@0s C1 lookup key=${(index + 4 * step) % 64} node=${node}`),
  );
  const run = runText(['chord processes=16 duration=2s', 'network delay=1ms', ...lookups].join('\n'));
  expectNear([measuresOf(run).find(({ id }) => id === 'hops').value], [2], 0.1);
});

it('a crash notice takes one delay, and a dead machine is found about one timeout late', async () => {
  const { typical } = await compute('crash-notices', 20);
  // The last heartbeat is 50 ms old on average, and takes 30 ms.
  expectNear(
    typical,
    [30, 330, 30, 580, 30, 980].map((ms) => ms * MS),
    0.1,
  );
});

it('each pair of writes before the clock check is misordered, and each later one loses a write', async () => {
  const { typical, beside } = await compute('offset-checks', 2);
  expect(typical).toEqual([0, 2, 5, 10]);
  expectNear(beside, [0.5, 0.6, 0.75, 1], 0.01);
});

it('checkpoints are best at the interval of Young’s rule', async () => {
  const { rows } = await compute('checkpoint-interval', 20);
  const means = rows.map(meanOf);
  expect([1, 2, 4, 8, 16, 32][means.indexOf(Math.min(...means))]).toBe(Math.sqrt(2 * 1 * 32));
});

it('each leader adds its capacity, until the load is met', async () => {
  expectNear((await compute('more-leaders', 4)).typical, [10, 20, 30, 35], 0.1);
});

it('draining hides GC pauses only while the other servers can carry the load', async () => {
  const { typical } = await compute('draining', 2);
  expectNear([typical[1], typical[3]], [60 * MS, 60 * MS], 0.1);
  expect(Math.min(typical[0], typical[2], typical[5])).toBeGreaterThan(2 * 60 * MS);
});

it('distances converge in a time that is linear in infinity, and paths after a timeout and two updates', async () => {
  const { rows } = await compute('time-to-converge', 10);
  const [to8, , to16, , to32] = rows.map(meanOf);
  expectNear([to32 - to16], [2 * (to16 - to8)], 0.2);
  expect([rows[3], rows[5]]).toEqual([rows[1], rows[1]]);
  expect(Math.max(...rows[1])).toBeLessThanOrEqual((550 + 2 * (250 + 40)) * MS);
});

it('one server is available for its uptime, and a second one hides most of an outage', async () => {
  const { typical } = await compute('uptime', 2);
  for (const [index, downtime] of [10, 1, 0.1].entries()) {
    const [alone, withSecond] = typical.slice(2 * index);
    expectNear([1 - alone], [downtime / 100], 0.02);
    expect(1 - withSecond).toBeLessThan((1 - alone) / 5);
  }
});

it('one fast server answers sooner than three slow ones, but fails as a whole', async () => {
  const { typical, beside } = await compute('up-or-out', 2);
  // The service time, and four messages of 5 ms.
  expectNear(typical, [(30 + 20) * MS, (90 + 20) * MS], 0.03);
  expectNear([beside[0]], [0.5], 0.03);
  expect(beside[1]).toBeGreaterThan(0.9);
});

it('a cacheable answer is fetched once in each time to live, and is out of date for at most that long', async () => {
  const { typical, beside } = await compute('cacheable', 4);
  const intervals = [0, 5, 20, 80];
  // Two more queries ask the root and com, once.
  expect(typical).toEqual(intervals.map((ttl) => Math.ceil(99 / (ttl + 1)) + 2));
  for (const [row, ttl] of intervals.entries()) expect(beside[row]).toBeLessThanOrEqual(ttl);
  expect(beside).toEqual([...new Set(beside)].sort((a, b) => a - b));
});
