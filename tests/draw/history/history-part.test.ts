import { expect, it } from 'vitest';
import { busyHistory, withStaleRead } from '../../../scripts/bench/busy-history.ts';
import { checkHistory } from '../../../src/core/check/check-history.ts';
import { excerptOf, orderOf } from '../../../src/draw/history/history-part.ts';
import { boxesIn, layoutOf } from '../../../src/draw/history/layout.ts';

const history = withStaleRead(busyHistory(2_024, 50, 10));

it('shows a stale read beside the write of its value, however long ago that was', () => {
  const verdict = checkHistory(history, { model: 'linearizable' });
  const { operations = [], indices = [], places = [] } = excerptOf(history, verdict) ?? {};
  expect(verdict).toMatchObject({ conflict: indices.slice(0, 2) });
  expect(operations[2]).toMatchObject({ op: 'write', value: operations[1]?.result });
  expect(operations.length).toBeLessThanOrEqual(8);
  expect(places.at(-1)).toBe(orderOf(verdict).length);
});

it('draws a history to its end, and its conflict, where there are too many boxes', () => {
  const layout = layoutOf(history);
  const drawn = boxesIn(layout, layout.start, layout.end, 1_500, new Set([2_001])).map(({ index }) => index);
  expect(drawn).toEqual(expect.arrayContaining([0, 2_001, 2_022]));
});
