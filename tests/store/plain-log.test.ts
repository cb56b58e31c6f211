import { expect, it } from 'vitest';
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { drawPlainLanes } from '../../src/draw/log/draw-plain-lanes.ts';
import { layoutPlainLanes, pointedAt, xOfRow } from '../../src/draw/log/plain-lanes.ts';
import { readPlainLog } from '../../src/interop/logs/plain/read-plain-log.ts';
import { lanesOf } from '../../src/media/log/lanes-of.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { createPlainLogStore } from '../../src/store/plain-log.ts';
import { ELECTION_LOG } from '../support/election-log.ts';

function opened(times = 1) {
  const store = createPlainLogStore();
  store.open(orThrow(atOnce(readPlainLog([{ path: 'a.log', text: `${ELECTION_LOG}\n`.repeat(times) }]))), 'a.log');
  const view = () => present(store.getState().open, 'log');
  const lanes = lanesOf(view().shown);
  return { store, view, lanes, layout: layoutPlainLanes(lanes, view().window, { width: 900, height: 300 }) };
}

it('filters by all words in any case, by a quoted phrase, and by process', () => {
  const { store, view } = opened();
  store.search({ words: 'Z STORES' });
  expect([...view().shown.entries]).toEqual([7]);
  store.search({ words: '"term 2"' });
  expect([...view().shown.entries]).toEqual([4, 5]);
  store.search({ process: 'S2' });
  expect(lanesOf(view().shown)).toMatchObject({ names: ['S2'], lane: new Int32Array([0]), ribbons: [[]] });
});

it('keeps the ribbon over a filtered line, and shows the hidden line that it leads to', () => {
  const { store, view } = opened();
  store.search({ words: 'stores' });
  expect(lanesOf(view().shown).ribbons[0]).toEqual([{ role: 'leader', term: 1, entry: 2, from: -0.5, to: 0.5 }]);
  store.select(2);
  expect(view()).toMatchObject({ selected: 2, search: { words: 'stores', filters: false } });
  store.step('matches', -1);
  expect(view().selected).toBe(7);
});

it('ends a ribbon with the last line of its process, and finds ribbons and dots under the pointer', () => {
  const { lanes, layout } = opened();
  const at = (row: number, below: number) =>
    pointedAt(lanes, layout, { x: xOfRow(layout.scale, row), y: (layout.places[0]?.y ?? 0) + below });
  expect([at(2, 0), at(4, 12), at(7, 12)]).toMatchObject([2, { entry: 2 }, undefined]);
});

it.each([1, 4, 15])('writes no words over others in %i elections', (times) => {
  const { lanes, layout } = opened(times);
  const boxes = drawPlainLanes(lanes, layout).flatMap((shape) => (shape.kind === 'text' ? shape.box : []));
  expect(boxes.length).toBeGreaterThan(7);
  for (const { x, y, width, height } of boxes)
    expect(
      boxes.filter((one) => one.x < x + width && x < one.x + one.width && Math.abs(one.y - y) < height),
    ).toHaveLength(1);
});

it('draws fewer shapes than pixels of a long log', () => {
  const { lanes, layout } = opened(1000);
  expect(drawPlainLanes(lanes, layout).length).toBeLessThan(900);
});
