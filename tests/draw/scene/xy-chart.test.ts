import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { largestIn } from '../../../src/draw/scene/needs/space-needs.ts';
import { between, heightAt } from '../../../src/draw/scene/xy-chart/curves.ts';
import { drawElement } from '../../../src/draw/scene/xy-chart/elements.ts';
import { extentsOf, linear, rangeOf, ticksOf } from '../../../src/draw/scene/xy-chart/scale.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { keyMoment } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { surfaceOf } from '../../../src/views/scene/surface.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { SIZES } from '../../support/scenes.ts';

describe('an axis', () => {
  const rangeFor = (marks) =>
    rangeOf({ x: {}, marks }, 0, 'y', largestIn({ measures: new Map(extentsOf({ x: {}, marks }, 0)) }));

  it('keeps values beyond its range at the edge', () => {
    expect([0, 1, 4, 400].map(linear([0, 4], [100, 0]))).toEqual([100, 75, 0, 0]);
  });

  it('has round ticks with their unit', () => {
    const texts = (...given) => ticksOf(...given).map(({ text }) => text);
    expect(texts([0, 0.3], 2)).toEqual(['0', '0.2']);
    expect(texts([-20_000, 30_000], 3, 'duration')).toEqual(['−20 ms', '0 ms', '20 ms']);
    expect(texts([0, 2], 10, 'count')).toEqual(['0', '1', '2']);
  });

  it('fits zero and all marks, and has a length without any', () => {
    const [low, high] = rangeFor([
      {
        area: [
          [0, 2500],
          [1, 4500],
        ],
      },
    ]);
    expect(low).toBeLessThanOrEqual(0);
    expect(high).toBeGreaterThanOrEqual(4500);
    expect(rangeFor([])[1]).toBe(1);
  });
});

it('names the place of a mistake in a plot', () => {
  expect(JSON.stringify(checkScene({ plots: [{ x: {}, marks: [{ curve: [[1]] }] }] }, []))).toContain(
    'scene.plots[0].marks[0].curve[0] needs two entries',
  );
});

it('a press on a plot means a time, and one on a tile its process', () => {
  const run = galleryRun('drift-skew/quartz');
  const picture = arrangeScene(
    atOnce(measureScene(run, 'clocks')),
    SIZES.laptop,
  )({ ...sceneAt(run, passingWorld(run, 0), 'clocks'), isInteractive: true });
  const surface = surfaceOf(picture, SIZES.laptop, () => 0, true);
  const tile = centreOf(picture.cards[0].box);
  expect(surface.timeAt(centreOf(picture.timeAxes[0].box))).toBe(5e6);
  expect([surface.timeAt(tile), surface.pick(tile)]).toEqual([undefined, { kind: 'process', process: 'S1' }]);
});

it('a run that is played by hand has cards instead', () => {
  const run = runText('timing-models duration=1s\n@0s hold');
  expect(contentOf(run, passingWorld(run, 0), 'round-trips').scene.plots).toBeUndefined();
});

it.each([
  ['retry-storm/collapse', 'queue', 'allowed', 'retries'],
  ['phi-accrual/eager', 'course', 'allowed', 'noticed'],
  ['phi-accrual/learn-silence', 'course', 'broken', 'crashed'],
  ['timing-models/forget-the-way-back', 'request', 'broken', 'needed'],
  ['drift-skew/early-timers', 'timers', 'allowed', '0.83'],
  ['monotonic/both-drift', 'durations', 'fine', '133'],
  ['ntp/step', 'clocks', 'fine', '−398.9'],
  ['timeouts/slow-spell', 'replies', 'allowed', 'slow link'],
  ['retry-storm/overwrite', 'queue', 'broken', 'overwritten'],
  ['truetime/overlapping', 'intervals', 'fine', 'overlap'],
  ['retry-storm/recovery', 'queue', 'fine', 'replies'],
  ['tcp-congestion/saw-tooth', 'congestion', 'fine', '→ 90'],
  ['phi-accrual/crash', 'phi', 'fine', 'φ = 8.2'],
  ['timing-models/synchronous', 'round-trips', 'fine', 'no reply'],
  ['timing-models/asynchronous', 'round-trips', 'allowed', 'wrongly'],
  ['drift-skew/quartz', 'clocks', 'fine', '75.0 ms'],
  ['monotonic/set-back', 'durations', 'fine', '−299 ms'],
  ['ntp/four-timestamps', 'exchange', 'fine', '+79.1 ms'],
  ['truetime/commit-wait', 'intervals', 'fine', 'timestamp 599'],
  ['truetime/beyond-epsilon', 'intervals', 'allowed', '503'],
  ['phi-accrual/forget-intervals', 'course', 'broken', 'short gap'],
  ['udp-game/udp', 'snapshots', 'fine', 'lost'],
  ['head-of-line-blocking/one-lost-packet', 'waterfall', 'fine', '8 blocked'],
])('%s has its outcome, and its key moment marks the point in every box', (path, figure, result, label) => {
  const run = galleryRun(path);
  const needs = atOnce(measureScene(run, figure));
  expect(outcomeOf(run).result).toBe(result);
  for (const size of Object.values(SIZES)) {
    const svg = figureSvg(run, atOnce(keyMoment(run)).at, { figure, size, needs, hasCaption: false });
    expect(svg.split('</title>')[1]).toContain(label);
  }
});

describe('a curve', () => {
  const curve = [
    [2, 0],
    [4, 8],
    [4, 4],
    [6, 6],
  ] as const;

  it('is straight between its points, level beyond them, and at a jump has the later value', () => {
    expect([0, 3, 4, 9].map((x) => heightAt(curve, x))).toEqual([0, 4, 4, 6]);
  });

  it('is cut with its slopes and jumps, and does not begin before its first point', () => {
    expect(between(curve, 3, 5).join(' ')).toBe('3,4 4,8 4,4 5,5');
    expect(between(curve, 0, 1)).toEqual([]);
  });
});

describe('a value beyond the y axis', () => {
  const y = linear([0, 4], [100, 0]);
  const area = { x: 0, y: 0, width: 100, height: 100 };
  const canvas = {
    area,
    xRange: [0, 100],
    yRange: [0, 4],
    font: { size: 14 },
    place: (value) => ({ x: value[0], y: y(value[1]) }),
  };
  const drawn = (mark) => drawElement(mark, 'accent', canvas);

  it.each([
    [9, 4],
    [-9, 0],
  ])('%d does not look like %d', (value, edge) => {
    const faultOccurrencesAt = (y) => [
      { dots: [[50, y]] },
      { rule: 'y', at: y },
      {
        curve: [
          [0, y],
          [50, y],
        ],
      },
      {
        arrow: [
          [0, 2],
          [50, y],
        ],
      },
    ];
    for (const [index, mark] of faultOccurrencesAt(value).entries())
      expect(drawn(mark).shapes).not.toEqual(drawn(faultOccurrencesAt(edge)[index]).shapes);
  });

  it('keeps the slope of its curve', () => {
    const { lines } = drawn({
      curve: [
        [0, 0],
        [40, 8],
        [80, 0],
      ],
    });
    expect(lines.map((line) => line.map(({ x }) => x))).toEqual([
      [0, 20],
      [60, 80],
    ]);
  });
});

it.each([
  ['retry-storm duration=1s\n@200ms crash S2', 'queue', 'Sender 2 crashed'],
  ['timing-models duration=1s\n@200ms..400ms cut S1-S2', 'round-trips', 'link cut: Client – Server'],
  ['ntp processes=4 duration=1s\nset servers=3\n@200ms pause S4', 'exchange', 'Host 4 paused'],
])('an exported plot has no row of tiles, but names its faults: %s', (text, figure, label) => {
  const run = runText(text);
  const input = sceneAt(run, passingWorld(run, 900_000), figure);
  const { cards, labels } = arrangeScene(atOnce(measureScene(run, figure)), SIZES.laptop)(input);
  expect(cards.map(({ content }) => content.id)).toEqual(input.content.scene.plots[0].lanes ?? []);
  expect(labels.map((one) => one.text).join(' ')).toContain(label);
});

it('lets each message of a plot be pressed, on its line and on its label', () => {
  const run = galleryRun('ntp/four-timestamps');
  const { at } = atOnce(keyMoment(run));
  const size = { width: 1000, height: 500 };
  const input = { ...sceneAt(run, passingWorld(run, at), 'exchange'), isInteractive: true };
  const picture = arrangeScene(atOnce(measureScene(run, 'exchange')), size)(input);
  const surface = surfaceOf(picture, size, () => at, true);
  expect(picture.focus.map(({ from, to }) => `${from}-${to}`)).toEqual(['S2-S1', 'S1-S2']);
  for (const {
    message,
    box,
    points: [start, end],
  } of picture.focus)
    for (const point of [centreOf(box), { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }])
      expect(surface.pick(point)).toEqual({ kind: 'message', message: message.address, copy: 1 });
});
