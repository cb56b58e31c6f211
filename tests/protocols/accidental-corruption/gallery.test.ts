/** What each run of the gallery says must be seen in its trace. */
import { expect, it } from 'vitest';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { agree } from '../../../src/protocols/accidental-corruption/algorithm/agree.ts';
import { isMajority } from '../../../src/protocols/accidental-corruption/algorithm/process.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('accidental-corruption');

const worst = (simulation: Simulation) =>
  Math.max(...steps(simulation, 'accept').map(({ at, detail }) => Math.abs(Number(detail.time) - at)));

it.each([
  ['flipped-bit', 'checksum'],
  ['nonsense', 'range'],
] as const)('%s fails its %s, and the others suffice', (path, reason) => {
  const simulation = run(path);
  const refusals = steps(simulation, 'reject');
  expect(refusals.length).toBeGreaterThan(3);
  for (const { detail } of refusals) expect(detail).toMatchObject({ server: 'S2', reason });
  expect(worst(simulation)).toBeLessThan(60_000);
});

it('one of five that is ahead is outvoted', () => {
  const simulation = run('outvoted');
  expect(new Set(steps(simulation, 'outvote').map(({ detail }) => detail.server))).toEqual(new Set(['S4']));
  expect(worst(simulation)).toBeLessThan(60_000);
});

it('three of five that are ahead are believed, and nothing is promised', () => {
  const simulation = edited('outvoted', ['@1s', '@1s skew S2 by=500ms\n@1s skew S3 by=500ms\n@1s']);
  expect(worst(simulation)).toBeGreaterThan(440_000);
  expect(brokenClaims(simulation)).toEqual([]);
});

it('the first server is believed only where the rule is left out', () => {
  const simulation = run('trust-the-first-server');
  expect(brokenClaims(simulation)).toEqual(['valid-time']);
  expect(worst(simulation)).toBeGreaterThan(440_000);
  expect(brokenClaims(edited('trust-the-first-server', ['\nbreak trust-the-first-server', '']))).toEqual([]);
});

it('agreement needs more than half of those asked', () => {
  const near = [
    { server: 'A', low: 0, high: 10 },
    { server: 'B', low: 4, high: 12 },
  ];
  const far = { server: 'C', low: 50, high: 60 };
  expect(agree([...near, far])).toEqual({ offset: 7, bound: 10, agreeing: ['A', 'B'] });
  const isEnough = (asked) => isMajority({ offers: [...near, far], servers: Array(asked), rules: {} }, { agreeing: 2 });
  expect([isEnough(3), isEnough(4)]).toEqual([true, false]);
  expect(agree([])).toBeUndefined();
});
