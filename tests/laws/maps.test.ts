/** The fault map of each first run. Protocols take turns with the kinds of fault, and the long test tries them all. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { hash } from '../../src/core/sim/randomness.ts';
import { drawMap, mapSentence } from '../../src/draw/map/draw-map.ts';
import { kindOf } from '../../src/node/api/fault-effects.ts';
import { faultMap } from '../../src/story/map/fault-map.ts';
import { MAP_FAULTS } from '../../src/story/map/map-figure.ts';
import { shareAt } from '../../src/story/map/map-plan.ts';
import { timesKnownBy } from '../../src/story/map/places.ts';
import { shownSeverity } from '../../src/story/map/trial-result.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { faultOfTime, kindWith } from '../support/map-places.ts';
import { IS_LONG, sampled } from '../support/run-count.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const SIZES = [
  { width: 344, height: 420 },
  { width: 690, height: 480 },
  { width: 1120, height: 560 },
];

/** A map is hundreds of runs, so the usual test takes a third of the protocols. */
const chosen = protocols
  .filter(isPublished)
  .filter((_, index) => IS_LONG || protocols.length < 6 || index % 3 === SEED % 3);
const cases = chosen.flatMap(({ id, gallery }) =>
  (IS_LONG ? MAP_FAULTS : [MAP_FAULTS[hash(SEED, id) % MAP_FAULTS.length]]).map((fault) => [
    fault,
    `${id}/${gallery[0].path}`,
  ]),
);

const TIMES_PER_MAP = 24;
/** A mark may be moved this far, so that it stays on its bar, px. */
const NUDGE = 4;

describe.each(cases.slice(0, sampled(cases.length)))('the %s map of %s', { timeout: 180_000 }, (fault, name) => {
  const open = () => ({ run: galleryRun(name), map: atOnce(faultMap(galleryRun(name), fault)) });

  it('has at each time that it shows as known the effect of the run made there', () => {
    const { run, map } = open();
    checked.add('rows', map.rows.length);
    for (let index = 0; index < TIMES_PER_MAP && map.rows.length > 0; index += 1) {
      const { target, samples } = map.rows[index % map.rows.length];
      const sample = samples[hash(SEED, `${name}/${index}`) % samples.length];
      const { from, to } = timesKnownBy(sample);
      const added = faultOfTime(run, map, target, from + (hash(SEED, `${name}/${index}/time`) % (to - from)));
      expect(kindWith(run, added), JSON.stringify(added)).toBe(kindOf(sample.difference));
    }
  });

  it('has a mark in the colour of each run at the time of that run, and no other', () => {
    const { run, map } = open();
    const { rows, area } = drawMap(run, map, SIZES[2]);
    const xOf = (at) => area.x + shareAt(map, at) * area.width;
    for (const spans of rows)
      expect([...spans.map(({ from }) => from), map.to]).toEqual([map.from, ...spans.map(({ to }) => to)]);
    for (const { shown, samples, marks } of rows.flat()) {
      expect(samples.map(shownSeverity)).toEqual(samples.map(() => shown));
      expect(marks).toHaveLength(shown === 'unknown' ? 0 : samples.length);
      for (const [index, { x, width }] of marks.entries()) {
        const { from, to } = timesKnownBy(samples[index]);
        expect(Math.max(Math.abs(x - xOf(from)), Math.abs(x + width - xOf(to)))).toBeLessThanOrEqual(NUDGE);
      }
    }
  });

  it('has words that stay in the picture and clear of each other', () => {
    const { run, map } = open();
    expect(mapSentence(run, map).length).toBeGreaterThan(1);
    for (const size of SIZES) {
      const { layers, width, height } = drawMap(run, map, size);
      const texts = layers.flatMap(({ x, y, shapes }) =>
        shapes
          .filter(({ kind }) => kind === 'text')
          .map(({ text, box }) => ({ text, ...box, x: x + box.x, y: y + box.y })),
      );
      const overlap = (a, b) =>
        a !== b && a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
      const isInside = (a) => a.x >= 0 && a.y >= 0 && a.x + a.width <= width && a.y + a.height <= height;
      expect(texts.filter((a) => !isInside(a) || texts.some((b) => overlap(a, b)))).toEqual([]);
    }
  });
});

checked.atLeast({ rows: 2 });
