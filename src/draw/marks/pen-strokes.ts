/** A pen stroke is measured from the nearest process, arrow or event, so that it follows it into another layout. */

import { curveCardinal, least, line } from 'd3';
import { evenSample } from '../../core/base/even-sample.ts';
import { boundsOf, centreOf, clamp, distance, type Point, type Size } from '../../core/base/geometry.ts';
import type { MarkTarget, PlacedMark } from '../../story/marks/placed-marks.ts';
import { path, rounded, type Shape } from '../shapes.ts';
import type { Markable } from './markable.ts';

/** The picture's width and height, in the units of a stroke. */
const UNITS = 1000;
/** More points would make the link long. */
const MAX_POINTS = 48;
/** As a share of the picture's width and height together. */
const PEN_WIDTH = 0.0026;

/** A picture of which only the size is known, such as a statechart. Strokes are measured from its middle. */
export function plainMarkable(view: string, size: Size): Markable {
  return { view, frame: { ...size, x: 0, y: 0 }, targets: [], boxOf: () => undefined };
}

/** `points` are in the picture's units. */
export function measureStroke(points: readonly Point[], picture: Markable): Pick<PlacedMark, 'on' | 'text'> {
  const { frame, targets } = picture;
  const middle = centreOf(boundsOf(points.map((point) => ({ ...point, width: 0, height: 0 }))));
  const originOf = (target?: MarkTarget) => centreOf((target === undefined ? frame : picture.boxOf(target)) ?? frame);
  const on = least(targets.filter(picture.boxOf), (target) => distance(middle, originOf(target)));
  const origin = originOf(on);
  const share = (offset: number, whole: number) => Math.round(UNITS * clamp(offset / whole, -1, 1));
  const pairs = evenSample(points, MAX_POINTS).map(
    ({ x, y }) => `${share(x - origin.x, frame.width)},${share(y - origin.y, frame.height)}`,
  );
  return { on, text: pairs.join(' ') };
}

export function drawPenStrokes(marks: readonly PlacedMark[], { frame, boxOf, targets }: Markable): readonly Shape[] {
  return marks.flatMap(({ kind, on, text }) => {
    const anchor = kind === 'pen' && (on === undefined ? targets.length === 0 && frame : boxOf(on));
    if (!anchor) return [];
    const origin = centreOf(anchor);
    const points = text.split(' ').map((pair) => {
      const [x = 0, y = 0] = pair.split(',').map(Number);
      return { x: origin.x + (x * frame.width) / UNITS, y: origin.y + (y * frame.height) / UNITS };
    });
    return penStroke(points, frame);
  });
}

export function penStroke(points: readonly Point[], { width, height }: Size): Shape {
  const curve = line<Point>(
    ({ x }) => x,
    ({ y }) => y,
  )
    .curve(curveCardinal)
    .digits(1);
  return path(curve(points) ?? '', { stroke: 'red', strokeWidth: rounded(PEN_WIDTH * (width + height)) });
}
