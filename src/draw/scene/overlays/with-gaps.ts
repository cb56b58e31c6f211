/** Where arrows crowd, a label may have no free place. The other lines then stop short of it, and go on behind it. */

import { pairs } from 'd3';
import { type Box, between, type Point, padded } from '../../../core/base/geometry.ts';
import { pathThrough, type Shape } from '../../shapes.ts';
import { passesThrough } from '../../track.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import type { Picture } from '../picture.ts';
import { linesOf } from './with-reason.ts';

/** From a label to the end of a line, as a share of the label's text size. */
const GAP = 0.35;
/** A path of straight pieces. Heads, crosses and curves have other commands. */
const POLYLINE = /^[-ML\d. ]+$/;

export function withGaps(picture: Picture): Picture {
  const labelled = picture.focus.filter(({ shapes, isUpcoming }) => shapes.length > 0 && !isUpcoming);
  if (labelled.length === 0) return picture;
  const boxes = labelled.map(roomOf);
  // A label may lie on its own arrow.
  const foreignTo = (arrow: DrawnFocus) =>
    labelled.filter(({ words, step }) => words !== arrow.words || step !== arrow.step).map(roomOf);
  return {
    ...picture,
    links: picture.links.map((link) => (link.isEdge ? link : { ...link, shapes: outside(link.shapes, boxes) })),
    focus: picture.focus.map((one) => ({ ...one, arrow: outside(one.arrow, foreignTo(one)) })),
  };
}

function roomOf({ box, shapes }: DrawnFocus): Box {
  return padded(box, GAP * (shapes.find((one) => one.kind === 'text')?.font.size ?? 0));
}

function outside(shapes: readonly Shape[], boxes: readonly Box[]): readonly Shape[] {
  return shapes.map((shape) => {
    if (shape.kind !== 'path' || !POLYLINE.test(shape.path)) return shape;
    const lines = linesOf(shape);
    const met = boxes.filter((box) => lines.some((points) => passesThrough(points, box)));
    if (met.length === 0) return shape;
    const pieces = met.reduce((rest, box) => rest.flatMap((points) => piecesOutside(points, box)), lines);
    return { ...shape, path: pieces.map(pathThrough).join('') };
  });
}

function piecesOutside(points: readonly Point[], box: Box): readonly (readonly Point[])[] {
  const pieces = [points.slice(0, 1)];
  for (const [start, end] of pairs(points)) {
    const [enters, leaves] = sharesInside(start, end, box);
    if (enters >= leaves) pieces.at(-1)?.push(end);
    else {
      if (enters > 0) pieces.at(-1)?.push(between(start, end, enters));
      pieces.push(leaves < 1 ? [between(start, end, leaves), end] : [end]);
    }
  }
  return pieces.filter(({ length }) => length > 1);
}

/** Where a segment enters and leaves a box, from 0 to 1 (Liang and Barsky). It misses the box unless the first is less. */
function sharesInside(start: Point, end: Point, box: Box): readonly [number, number] {
  const within = (from: number, to: number, low: number, size: number): readonly [number, number] => {
    if (from === to) return from > low && from < low + size ? [0, 1] : [1, 0];
    const a = (low - from) / (to - from);
    const b = (low + size - from) / (to - from);
    return a < b ? [a, b] : [b, a];
  };
  const across = within(start.x, end.x, box.x, box.width);
  const down = within(start.y, end.y, box.y, box.height);
  return [Math.max(0, across[0], down[0]), Math.min(1, across[1], down[1])];
}
