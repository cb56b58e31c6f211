/** Turns a drawn line into the fields of a mark. */

import { least } from 'd3';
import { evenSample } from '../../core/base/even-sample.ts';
import { boundsOf, centreOf, clamp, distance, type Point } from '../../core/base/geometry.ts';
import type { MarkTarget, PlacedMark } from '../../story/marks/placed-marks.ts';
import type { Markable } from './markable.ts';
import { STROKE_UNITS } from './pen-strokes.ts';

/** More points would make the link long. */
const MAX_POINTS = 48;

/** `points` are in the picture's units. */
export function measureStroke(points: readonly Point[], picture: Markable): Pick<PlacedMark, 'on' | 'text'> {
  const { frame, targets } = picture;
  const middle = centreOf(boundsOf(points.map((point) => ({ ...point, width: 0, height: 0 }))));
  const originOf = (target?: MarkTarget) => centreOf((target === undefined ? frame : picture.boxOf(target)) ?? frame);
  const on = least(targets.filter(picture.boxOf), (target) => distance(middle, originOf(target)));
  const origin = originOf(on);
  const share = (offset: number, whole: number) => Math.round(STROKE_UNITS * clamp(offset / whole, -1, 1));
  const pairs = evenSample(points, MAX_POINTS).map(
    ({ x, y }) => `${share(x - origin.x, frame.width)},${share(y - origin.y, frame.height)}`,
  );
  return { on, text: pairs.join(' ') };
}
