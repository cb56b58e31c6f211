import { expect, it } from 'vitest';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { stepsIn } from '../../../src/protocols/load-balancer/algorithm/messages.ts';
import { loadAt } from '../../../src/protocols/load-balancer/story/load.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, events } from '../../support/run-queries.ts';

const { run, textOf } = galleryOf('load-balancer');
const changes = ({ trace }: Simulation) =>
  stepsIn('breaker', trace).map(({ detail }) => `${detail.server} ${detail.phase}`);

it('probes a crashed server until it is back', () => {
  expect(changes(run('breaker'))).toEqual(['S2 open', 'S2 half-open', 'S2 open', 'S2 half-open', 'S2 closed']);
});

it('ejects all servers after one pause, and breaks no claim', () => {
  expect(changes(run('cascade'))).toEqual(['S1 open', 'S2 open', 'S3 open']);
  expect(brokenClaims(run('cascade'))).toEqual([]);
});

it('counts as load only what reaches the balancer', () => {
  const { trace } = runText(`${textOf('cascade')}\n@2s isolate U1`);
  expect([400_000, 1_500_000, 3_500_000].map((at) => loadAt(trace, at))).toEqual([25, 25, 0]);
});

it.each([
  [50, false],
  [51, true],
])('with one of two servers ejected and a threshold of %i, panic is %s', (threshold, panics) => {
  const { trace } = runText(`load-balancer processes=4 duration=2s\nset panicThreshold=${threshold}\n@0s crash S1`);
  const [opened] = stepsIn('breaker', trace);
  expect(stepsIn('forward', trace).some(({ id, detail }) => id > opened.id && detail.server === 'S1')).toBe(panics);
});

it.each([
  ['ignore-errors', 'failing-is-ejected'],
  ['unlimited-probes', 'only-probes'],
  ['never-half-open', 'another-chance'],
])('%s breaks only %s', (path, claim) => {
  expect(brokenClaims(run(path))).toEqual([claim]);
});

it.each([
  ['two-choices', 1, 1],
  // Both draws hit it in a quarter of 179 requests: 45, with a standard deviation of 6.
  ['two-draws', 33, 57],
])('with %s, the busy one of two servers gets %i to %i requests', (policy, least, most) => {
  const one = runText(
    `load-balancer processes=4 duration=20s\nset policy=${policy} timeout=60s service=10ms\nset S2 service=30s`,
  );
  const { length } = events(one, 'send').filter(({ to }) => to === 'S2');
  expect(length).toBeGreaterThanOrEqual(least);
  expect(length).toBeLessThanOrEqual(most);
});
