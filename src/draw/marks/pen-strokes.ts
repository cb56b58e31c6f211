/** A pen stroke is measured from the nearest process, arrow or event, so that it follows it into another layout. */

import { centreOf, type Point, type Size } from '../../core/base/geometry.ts';
import type { PlacedMark } from '../../story/marks/placed-marks.ts';
import { line, rounded, type Shape } from '../shapes.ts';
import type { Markable } from './markable.ts';

/** The picture's width and height, in the units of a stroke. */
export const STROKE_UNITS = 1000;
/** As a share of the picture's width and height together. */
const PEN_WIDTH = 0.0026;

/** A picture of which only the size is known, such as a statechart. Strokes are measured from its middle. */
export function plainMarkable(view: string, size: Size): Markable {
  return { view, frame: { ...size, x: 0, y: 0 }, targets: [], boxOf: () => undefined };
}

export function drawPenStrokes(marks: readonly PlacedMark[], { frame, boxOf, targets }: Markable): readonly Shape[] {
  return marks.flatMap(({ kind, on, text }) => {
    const anchor = kind === 'pen' && (on === undefined ? targets.length === 0 && frame : boxOf(on));
    if (!anchor) return [];
    const origin = centreOf(anchor);
    const points = text.split(' ').map((pair) => {
      const [x = 0, y = 0] = pair.split(',').map(Number);
      return { x: origin.x + (x * frame.width) / STROKE_UNITS, y: origin.y + (y * frame.height) / STROKE_UNITS };
    });
    return penStroke(points, frame);
  });
}

export function penStroke(points: readonly Point[], { width, height }: Size): Shape {
  // The first point is doubled, so that a single one draws a dot.
  return line([...points.slice(0, 1), ...points], {
    stroke: 'red',
    strokeWidth: rounded(PEN_WIDTH * (width + height)),
  });
}
