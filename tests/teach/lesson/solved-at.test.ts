import { expect, it } from 'vitest';
import { solvedAt } from '../../../src/teach/lesson/solved-at.ts';
import { runText } from '../../support/gallery-run.ts';

it.each([
  ['crash and all claims hold', 300_000],
  ['count crash = 2', 500_000],
  ['no pause', 1_000_000],
])('the task "%s" is decided at %i µs', (solved, at) => {
  expect(solvedAt({ solved }, runText('raft duration=1s\n@300ms crash S1\n@500ms crash S2'))).toBe(at);
});
