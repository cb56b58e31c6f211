import { expect, it } from 'vitest';
import { crossingSlices } from '../support/crossing-slices.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const runs = labProtocols.flatMap(({ id, gallery }) => gallery.map(({ path }) => `${id}/${path}`));

it.each(runs)('%s nests in Perfetto', (name) => {
  expect(crossingSlices(galleryRun(name))).toEqual([]);
});
