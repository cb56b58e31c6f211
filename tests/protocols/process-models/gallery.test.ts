/** What each run of the gallery says must be seen in its trace. */
import { expect, it } from 'vitest';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims, type Step, steps } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('process-models');

const counts = (all: readonly Step[]) => all.map(({ detail }) => Number(detail.count));

it('under crash-stop nothing is heard after the crash', () => {
  const simulation = run('crash-stop');
  expect(steps(simulation, 'acknowledged').length).toBeGreaterThan(10);
  expect(steps(simulation, 'acknowledged').every(({ at }) => at < 1_020_000)).toBe(true);
  expect(steps(simulation, 'load')).toHaveLength(1);
});

it('under crash-recovery the count goes on where it was', () => {
  const simulation = run('crash-recovery');
  const [, back] = steps(simulation, 'load');
  const before = counts(steps(simulation, 'acknowledged').filter(({ at }) => at < 1_500_000));
  expect(back?.detail.count).toBe(Math.max(...before));
  const all = counts(steps(simulation, 'acknowledged'));
  expect(all).toEqual(all.map((_, index) => index + 1));
});

it('under arbitrary faults what is told need not be what is counted', () => {
  const simulation = run('arbitrary');
  const during = steps(simulation, 'acknowledged').filter(({ at }) => at > 1_010_000 && at < 2_000_000);
  for (const { detail } of during) expect(Number(detail.count) % 10).toBe(0);
  expect(simulation.matches.map(({ situation }) => situation)).toContain('told-a-lie');
});

it('an answer that leaves before the disk is written can be lost', () => {
  const simulation = run('reply-before-writing');
  expect(brokenClaims(simulation)).toEqual(['nothing-lost']);
  const [, back] = steps(simulation, 'load');
  const told = counts(steps(simulation, 'acknowledged').filter(({ at }) => at < 1_500_000));
  expect(Number(back?.detail.count)).toBeLessThan(Math.max(...told));
  expect(brokenClaims(edited('reply-before-writing', ['\nbreak reply-before-writing', '']))).toEqual([]);
});
