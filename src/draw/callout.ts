/** A callout: words in a box near what they are about, with a stem to it. */

import { type Box, boxAt, centreOf, distance, nearestIn, padded, type Size } from '../core/base/geometry.ts';
import type { Color } from './colors.ts';
import { cheapestPlace } from './label-place.ts';
import type { Occupied } from './scene/elements/labels.ts';
import { centredLines, circle, line, rect, type Shape } from './shapes.ts';
import { type Font, widestOf } from './text.ts';
import type { Segment } from './track.ts';

/** All costs are in ems of distance from the anchor. */
export interface Callout {
  /** The ways to write its words. */
  readonly wordings: readonly { readonly lines: readonly string[]; readonly font: Font; readonly cost: number }[];
  /** The distances from the anchor to try, in ems. */
  readonly gaps: readonly number[];
  readonly paint: { readonly fill: Color; readonly stroke: Color; readonly ink: Color };
  /** The cost of what a place covers. Infinity forbids it. */
  penalty(place: { readonly box: Box; readonly stem: Segment }): number;
}

/** A nearer place is no better, in ems. */
export const USUAL_GAP = 0.5;
/** Along a side of the anchor, from its middle to its corners. */
const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8, 1, -1];
const LINE_HEIGHT = 1.2;

/** At the cheapest place around `anchor`. Empty if all are forbidden. Adds its box and stem to `taken`. */
export function drawCallout(
  { wordings, gaps, paint, penalty }: Callout,
  anchor: Box,
  taken: Occupied,
): readonly Shape[] {
  const rings = wordings.flatMap(({ lines, font, cost }) => {
    const size = calloutSize(lines, font);
    return gaps.map((gap) => ({ cost: cost + Math.max(gap, USUAL_GAP), gap, size, font, lines }));
  });
  // A ring's places are computed only if it can still win.
  const bestIn = ({ size, font, gap }: (typeof rings)[number]) =>
    cheapestPlace(placesAround(anchor, size, font.size, gap, taken.frame), penalty);
  const ring = cheapestPlace(rings, (one) => bestIn(one)?.cost ?? Infinity);
  const place = ring && bestIn(ring);
  if (!place) return [];
  const { box, stem } = place;
  const { fill, stroke, ink } = paint;
  taken.labels.push(box);
  taken.arrows.push(stem);
  return [
    line(stem, { stroke }),
    circle(stem[0], 2.5, { fill: stroke }),
    rect(box, 5, { fill, stroke, strokeWidth: 1 }),
    ...centredLines(ring.lines, centreOf(box), LINE_HEIGHT * ring.font.size, ring.font, ink),
  ];
}

export function calloutSize(lines: readonly string[], font: Font): Size {
  return { width: widestOf(lines, font) + 0.9 * font.size, height: (LINE_HEIGHT * lines.length + 0.3) * font.size };
}

/** Below, above, right and left. */
function placesAround(anchor: Box, size: Size, em: number, gap: number, frame: Box) {
  const { x, y } = centreOf(anchor);
  const inside = boxAt(centreOf(frame), {
    width: frame.width - size.width - 6,
    height: frame.height - size.height - 6,
  });
  const dx = (anchor.width + size.width) / 2 + gap * em;
  const dy = (anchor.height + size.height) / 2 + gap * em;
  return SHIFTS.flatMap((shift) =>
    [
      { x: x + shift * dx, y: y + dy },
      { x: x + shift * dx, y: y - dy },
      { x: x + dx, y: y + shift * dy },
      { x: x - dx, y: y + shift * dy },
    ].map((middle) => {
      const box = boxAt(nearestIn(inside, middle), size);
      const end = nearestIn(padded(box, -2), { x, y });
      const stem = [nearestIn(anchor, end), end] as const;
      return { box, stem, cost: Math.max(0, (distance(...stem) - 2) / em - gap) + Math.abs(shift) };
    }),
  );
}
