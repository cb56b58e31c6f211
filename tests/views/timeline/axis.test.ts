import { expect, it } from 'vitest';
import { timeScale } from '../../../src/draw/timeline/axes/scale.ts';
import { visibleMatches } from '../../../src/views/timeline/axis.tsx';

const scale = timeScale({ from: 0, to: 1_000_000 }, 1200);
const matchesAt = (times: readonly number[]) => times.map((at, event) => ({ situation: 'split', at, events: [event] }));

it('marks each of a few moments in view, however close they are', () => {
  expect(visibleMatches(matchesAt([10, 11, 2_000_000]), scale).map(({ at }) => at)).toEqual([10, 11]);
});

it('does not spend all marks on a crowd at the beginning', () => {
  const crowd = Array.from({ length: 200 }, (_, at) => at);
  expect(visibleMatches(matchesAt([...crowd, 900_000]), scale).map(({ at }) => at)).toEqual([0, 900_000]);
});
