import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { layOutLogs } from '../../../src/draw/scene/logs/layout.ts';
import { routeOf } from '../../../src/draw/scene/logs/routes.ts';
import { measureScene } from '../../../src/tell/still-scene.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { SIZES } from '../../support/scenes.ts';

it('joins two cards beside the logs by a straight arrow, unless a third is between them', () => {
  const layout = layOutLogs(atOnce(measureScene(galleryRun('gfs/concurrent-appends'))), SIZES.laptop);
  expect(routeOf(layout, { from: 'M1', to: 'C1' })).toHaveLength(2);
  expect(routeOf(layout, { from: 'C1', to: 'C2' })).toHaveLength(4);
});
