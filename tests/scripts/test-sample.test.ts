import { expect, it } from 'vitest';
import { isAt, SAMPLED, sample } from '../../scripts/test-sample.mjs';
import { unitTests } from '../../scripts/touched-tests.mjs';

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
