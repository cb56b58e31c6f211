/**
 * Every scene of the gallery can be read: at its moments nothing overlaps, nothing is cut and no card moves. After an
 * edit, the page's picture still shows what its sentence says. A test file runs on one core, and this is the slowest law,
 * so four files each take a share of the protocols.
 */

import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { protocols } from '../../../src/protocols/catalog.ts';
import { figureTitles, isScene } from '../../../src/story/figure-titles.ts';
import { keyMoment, moments } from '../../../src/story/moments/moments.ts';
import { originOf } from '../../../src/story/origin.ts';
import { clickedRun } from '../../support/clicked-runs.ts';
import { counter } from '../../support/counter.ts';
import { editedPictureDefects } from '../../support/edited-picture.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { pageDrawer } from '../../support/page-scene.ts';
import { casesPerProtocol, sampled } from '../../support/run-count.ts';
import { defectsAlone, defectsOf, momentTimes, SIZES } from '../../support/scenes.ts';
import { missingFromPictures } from '../../support/sentence-in-picture.ts';
import { isBoundBy, isTested } from '../../support/tested-protocols.ts';

const SHARES = 4;

/** `share` is from 1 to `SHARES`. */
export function describeScenes(share: number): void {
  const mine = protocols.filter((_, index) => index % SHARES === share - 1);
  const scenes = mine.flatMap((protocol) =>
    figureTitles(protocol)
      .filter(({ id }) => isScene(protocol, id))
      .map(({ id: figure }) => ({ id: protocol.id, figure })),
  );

  it('there are scenes to look at', () => {
    expect(scenes.length).toBeGreaterThanOrEqual(5);
  });

  const runs = mine
    .filter((one) => isTested(one.id) && isBoundBy('scene', one))
    .flatMap(({ id, gallery }) => gallery.map((run) => ({ ...run, id, gallery })));

  describe.each(runs)('$id $path', ({ id, gallery, path, opensAt = 0 }) => {
    it('marks in its sentences only what the picture shows', () => {
      const missing = missingFromPictures(galleryRun(`${id}/${path}`), [SIZES.laptop, SIZES.phone]);
      expect(missing, 'show these in `scene`, or take them out of the tagged phrases of `tell`').toEqual([]);
    });

    it.each(scenes.filter((scene) => scene.id === id))('can be read as $figure', ({ figure }) => {
      const simulation = galleryRun(`${id}/${path}`);
      const { trace } = simulation;
      const times = [opensAt, ...momentTimes(simulation)].sort((a, b) => a - b);
      // The first run must also have its whole focus and large text at every moment, in every box.
      const isFirst = path === gallery[0].path;
      const sizes = isFirst ? Object.values(SIZES) : [SIZES.laptop, SIZES.phone];
      const strictAt = isFirst ? momentTimes(simulation) : [];
      const advice = `shorten or remove rows, notes and captions; npm run -s stills -- ${id}/${path} draws them`;
      expect(defectsOf(simulation, sizes, times, { figure, strictAt }), advice).toEqual([]);
      expect(defectsAlone(simulation, atOnce(keyMoment(simulation))?.at ?? 0, figure)).toEqual([]);
      const world = passingWorld(simulation, opensAt);
      const given = contentOf(simulation, world, figure).scene;
      expect(checkScene(given, trace.lanes)).toMatchObject({ ok: true });
    });
  });

  describeEditedPictures(mine.filter((one) => isTested(one.id) && isBoundBy('scene', one)));
}

function describeEditedPictures(tested: typeof protocols): void {
  const cases = tested.flatMap(({ id }) => range(sampled(casesPerProtocol(4))).map((number) => ({ id, number })));

  const checked = counter();
  describe.skipIf(cases.length === 0)('after an edit, on the page', () => {
    it.for(cases)('$id $number shows what its sentences say', ({ id, number }, { skip }) => {
      const run = clickedRun(id, number);
      const figure = originOf(run).gallery?.view ?? figureTitles(run.protocol)[0].id;
      // The timeline has a law of its own.
      if (!isScene(run.protocol, figure)) skip();
      const defects = [SIZES.laptop, SIZES.phone].flatMap((size) => {
        const draw = pageDrawer(run, size, figure);
        return moments(run).flatMap((moment) =>
          editedPictureDefects(draw(moment.at), moment).map(
            (one) => `${size.width} px, ${moment.at / 1000} ms: ${one}`,
          ),
        );
      });
      checked.add('edited runs');
      expect(defects, printText(run.scenario, run.protocol)).toEqual([]);
    });
  });
  checked.atLeast({ 'edited runs': cases.length / 4 });
}
