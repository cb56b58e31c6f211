/** Variants that need facts which the original rules do not use. */
import { expect, it } from 'vitest';
import { explainRun } from '../../../src/node/api/explain.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const LEASED = `raft processes=3 clients=2 duration=1.5s
network delay=10ms
set S1 electionTimeout=100ms
set S2 electionTimeout=150ms
set S3 electionTimeout=400ms
set reads=lease leaderLease=400ms
@300ms cut S1-S2
@300ms cut S1-S3`;
const run = (...lines: string[]) => runText([LEASED, ...lines].join('\n'));
const LATE = '@1s C2 write x=1\n@1.2s C1 read x';
const LEAP = '@350ms skew S1 by=-1s';
const BY_WALL = 'rule lease-valid "wallElapsed < lease - margin"';

it('a leap second stretches only a lease that goes by the time of day', () => {
  expect([run(LATE, LEAP), run(LATE, BY_WALL), run(LATE, LEAP, BY_WALL)].map(brokenClaims)).toEqual([
    [],
    [],
    ['linearizable'],
  ]);
});

it('blames the clock only if its jump decided', () => {
  const isBlamed = (rule: string) => JSON.stringify(explainRun(run(LATE, LEAP, rule))).includes('was set back');
  expect([BY_WALL, 'rule lease-valid "true"'].map(isBlamed)).toEqual([true, false]);
});

it('a jump forward ends only a promise that goes by the time of day', () => {
  const lines = ['@350ms skew S2 by=1s', '@350ms skew S3 by=1s', '@500ms C2 write x=1', '@600ms C1 read x'];
  const changed = run(...lines, 'rule lease-promise "wallSilence < lease"');
  expect([run(...lines), changed].map(brokenClaims)).toEqual([[], ['linearizable']]);
});
