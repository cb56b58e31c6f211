import { expect, it } from 'vitest';
import { isAt, SAMPLED, sample } from '../../scripts/test-sample.mjs';
import { unitTests } from '../../scripts/touched-tests.mjs';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { formNameOf, isCircle } from '../../src/draw/scene/form-name.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { catalog, protocols } from '../../src/protocols/catalog.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { LAB_SAMPLE } from '../support/tested-protocols.ts';

const { tests } = sample();

it('the sample names only tests that exist', () => {
  const paths = Object.entries(SAMPLED).flatMap(([folder, names]) => names.map((name) => `${folder}/${name}`));
  expect(paths.filter((path) => !tests.some((file) => isAt(file, path)))).toEqual([]);
});

it('the sample has some tests of each layer, and all that guard releases', () => {
  const layersOf = (files: string[]) => new Set(files.map((file) => file.split('/')[1]));
  expect(layersOf(tests)).toEqual(layersOf(unitTests()));
  expect(unitTests().filter((file) => /^tests\/(runs|released|links)\//.test(file) && !tests.includes(file))).toEqual(
    [],
  );
});

function formsOf(protocol): string[] {
  const run = galleryRun(`${protocol.id}/${protocol.gallery[0].path}`);
  return figureTitles(protocol)
    .filter(({ id }) => isScene(protocol, id))
    .map(({ id }) => contentOf(run, passingWorld(run, run.reached), id).scene)
    .map((scene) => `${formNameOf(scene)}${isCircle(scene.layout ?? 'ring') ? ' on a circle' : ''}`);
}

it('the protocols on which CI runs the laws about the lab have every form of scene', () => {
  expect(new Set(LAB_SAMPLE.map(catalog).flatMap(formsOf))).toEqual(new Set(protocols.flatMap(formsOf)));
});
