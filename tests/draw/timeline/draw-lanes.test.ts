import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { layoutRows } from '../../../src/draw/timeline/axes/rows.ts';
import { drawLanes } from '../../../src/draw/timeline/lanes/draw-lanes.ts';
import { laneSpansOf } from '../../../src/draw/timeline/lanes/lane-spans.ts';
import { tonesOf } from '../../../src/draw/timeline/tones.ts';
import { HandTrace } from '../../support/hand-trace.ts';

/** The shapes of one second, at one pixel for each ms. */
function shapesAfter(record) {
  const run = new HandTrace(['S1', 'S2']);
  record(run);
  const trace = run.done();
  const input = {
    trace,
    spans: laneSpansOf(trace),
    rows: layoutRows(2, 2, 300),
    tones: tonesOf({ roles: [], messages: [] }),
    window: { from: 0, to: 1_000_000 },
    rate: 0.001,
    reached: 1_000_000,
    dense: false,
    isTold: false,
  };
  return atOnce(drawLanes(input)).shapes.filter(({ path }) => path !== '');
}

const startX = ({ path }) => Number(/^M([\d.]+)/.exec(path)[1]);
const isRestart = ({ kind, fill }) => kind === 'path' && fill === 'role-following';

describe('a lane', () => {
  it('has no symbol of a fault if nothing fails', () => {
    expect(shapesAfter(() => {}).filter(({ stroke }) => stroke === 'fault')).toEqual([]);
  });

  it('shows a crash as a cross and a dotted line', () => {
    const shapes = shapesAfter((run) => run.mark(200, 'S1', 'crash'));
    const [dotted, cross] = shapes.filter(({ stroke }) => stroke === 'fault');
    expect(dotted).toMatchObject({ dash: expect.any(String), path: expect.stringMatching(/^M200\b.*L1000\b/) });
    expect(Math.abs(startX(cross) - 200)).toBeLessThan(10);
    expect(shapes.filter(isRestart)).toEqual([]);
  });

  it('shows a restart where the line ends', () => {
    const shapes = shapesAfter((run) => [run.mark(200, 'S1', 'crash'), run.mark(600, 'S1', 'restart')]);
    expect(shapes.filter(isRestart).map((shape) => Math.abs(startX(shape) - 600) < 10)).toEqual([true]);
  });

  it('shows a pause as a hatched box of its length', () => {
    const shapes = shapesAfter((run) => [run.mark(200, 'S1', 'pause'), run.mark(600, 'S1', 'resume')]);
    expect(shapes.filter(({ stroke }) => stroke === 'fault')).toMatchObject([
      { kind: 'rect', box: { x: 200, width: 400 } },
      { kind: 'path' },
    ]);
  });
});
