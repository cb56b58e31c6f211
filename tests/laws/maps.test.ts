/** The fault map of each first run. Protocols take turns with the kinds of fault, and the long test tries them all. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { hash } from '../../src/core/sim/randomness.ts';
import { drawMap, mapSentence } from '../../src/draw/map/draw-map.ts';
import { kindOf } from '../../src/node/api/effects/verdict.ts';
import { faultMap } from '../../src/story/map/fault-map.ts';
import { MAP_FAULTS } from '../../src/story/map/map-figure.ts';
import { spansOf } from '../../src/story/map/spans.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { kindWith, randomPlaces } from '../support/map-places.ts';
import { IS_LONG, sampled } from '../support/run-count.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';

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

/** The places are the same with every seed, so that the misses can be named. */
const PLACES_SEED = 1;
/** A span between two like samples is missed. These are all such places, as "shown for real". */
const KNOWN_MISSES = {
  'cut raft/start-up': ['slower for absorbed'],
  'restart timing-models/synchronous': ['absorbed for harm', 'absorbed for harm'],
  'pause timing-models/synchronous': ['none for absorbed'],
  'pause vector/by-hand': ['absorbed for none'],
  'pause nakamoto/fork': ['slower for absorbed'],
  'restart load-balancer/breaker': ['stuck for absorbed'],
  'pause tcp-congestion/saw-tooth': ['absorbed for slower'],
  'pause skeleton/start-up': ['absorbed for slower'],
};

describe.each(cases.slice(0, sampled(cases.length)))('the %s map of %s', { timeout: 180_000 }, (fault, name) => {
  const open = () => ({ run: galleryRun(name), map: atOnce(faultMap(galleryRun(name), fault)) });

  it('has at each tried place, and at each random one but the known misses, the effect of the run made there', () => {
    const { run, map } = open();
    for (const { samples } of map.rows) {
      const sample = samples[hash(SEED, name) % samples.length];
      expect(kindWith(run, sample.fault), JSON.stringify(sample.fault)).toBe(kindOf(sample.difference));
      const spans = spansOf(samples, map);
      expect([...spans.map(({ from }) => from), map.to]).toEqual([map.from, ...spans.map(({ to }) => to)]);
    }

    const misses = randomPlaces(run, map, 20, PLACES_SEED).filter(({ shown, real }) => shown && shown !== real);
    expect(
      misses.map(({ shown, real }) => `${shown} for ${real}`),
      `if each lies between two like samples, add it to KNOWN_MISSES in this file: ${JSON.stringify(misses)}`,
    ).toEqual(KNOWN_MISSES[`${fault} ${name}`] ?? []);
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
