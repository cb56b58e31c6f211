import { expect, it } from 'vitest';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const { run } = galleryOf('timing-models');

it.each([
  ['hard-real-time', 93, 0, []],
  ['unbounded-pause', 109, 1, ['meets-deadlines']],
])('%s finishes %d jobs and misses %d deadlines', (path, jobs, missed, claims) => {
  expect(steps(run(path), 'finish-job')).toHaveLength(jobs);
  expect(steps(run(path), 'suspect')).toHaveLength(missed);
  expect(brokenClaims(run(path))).toEqual(claims);
});

it.each([8, 10, 25])('bounded pauses meet every deadline when each message takes the full %d ms', (delay) => {
  const simulation = runText(`timing-models duration=3s\nnetwork delay=${delay}ms\nset realTime=true interval=2.3ms`);
  expect(steps(simulation, 'defer')).not.toEqual([]);
  expect(steps(simulation, 'suspect')).toEqual([]);
});

it('promises nothing if r is shorter than the shortest pause', () => {
  const simulation = runText('timing-models duration=2s\nnetwork delay=2ms\nset realTime=true');
  expect(steps(simulation, 'suspect')).not.toEqual([]);
  expect(brokenClaims(simulation)).toEqual([]);
});

it.each(['pause', 'crash', 'isolate'])('does not blame the collector for the fault %s', (fault) => {
  const simulation = runText(`timing-models duration=1s\nset realTime=true interval=70ms\n@75ms..300ms ${fault} S2`);
  expect(steps(simulation, 'suspect')).not.toEqual([]);
  expect(brokenClaims(simulation)).toEqual([]);
});
