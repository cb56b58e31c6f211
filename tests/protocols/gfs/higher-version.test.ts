/** Ghemawat, Gobioff, Leung 2003, §4.5: the master fails while it grants a lease. */
import { expect, it } from 'vitest';
import { moments } from '../../../src/story/moments/moments.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const story = (run) =>
  moments(run)
    .map(({ text }) => text)
    .join(' ');
const CRASH = '@35ms..200ms crash M1';
const runWith = (...lines: string[]) =>
  runText(
    ['gfs duration=2s', 'network delay=10ms', 'set maxTries=1', '@10ms C1 record-append text=a', ...lines].join('\n'),
  );

it.each([
  ['S3', ['S1', 'S2']],
  ['S1', ['S2', 'S3']],
])('the master adopts the version that %s has missed', (stale, replicas) => {
  const run = runWith(
    `@0s drop M1-${stale}.1`,
    CRASH,
    `@1.5s C2 read-chunk nearest=${stale}`,
    '@1.6s C1 record-append text=b',
  );
  expect(steps(run, 'locate')[0].detail).toMatchObject({ version: 1, replicas });
  expect(steps(run, 'stale').map(({ detail }) => detail.server)).toEqual([stale]);
  expect(steps(run, 'acknowledge')[0].detail).toMatchObject({ version: 2, replicas });
  expect(story(run)).toContain('the higher version');
  expect(brokenClaims(run)).toEqual([]);
});

it('the master keeps its version if no replica has stored the new one', () => {
  const run = runWith('@15ms..100ms isolate S1', '@0s drop M1-S2.1', '@0s drop M1-S3.1', CRASH, '@1.5s C2 read-chunk');
  expect(steps(run, 'locate')[0].detail).toMatchObject({ version: 0, replicas: ['S1', 'S2', 'S3'] });
});
