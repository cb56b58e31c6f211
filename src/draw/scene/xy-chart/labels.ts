/** Places each label near its element, clear of other labels and, if possible, of lines. */

import {
  type Box,
  boxAt,
  centreOf,
  crosses,
  distance,
  distanceToBox,
  nearestIn,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { Side } from '../../../core/scene/xy-chart.ts';
import type { Hue } from '../../colors.ts';
import { cheapestPlace } from '../../label-place.ts';
import { centredLines, line, rect, type Shape } from '../../shapes.ts';
import { balanced, type Font, textWidth, widestOf } from '../../text.ts';

export interface Label {
  readonly words: string;
  readonly hue: Hue;
  readonly isStrong: boolean;
  /** Points on the element that the label may attach to, best first. */
  readonly anchors: readonly Point[];
  readonly side: Side;
  /** From an anchor to the label, px. */
  readonly gap: number;
}

export interface Obstacles {
  readonly bounds: Box;
  readonly lines: readonly (readonly Point[])[];
  /** Dots and bars. */
  readonly solids: readonly Box[];
  /** Never covered. */
  readonly texts: readonly Box[];
}

const TOWARDS = { above: [0, -1], right: [1, 0], left: [-1, 0], below: [0, 1] } as const;
const DIRECTIONS = [...Object.values(TOWARDS), [1, -1], [-1, -1], [1, 1], [-1, 1]] as const;
/** Further distances to try, px. A label that far away gets a line to its element. */
const DISTANCES = [0, 16, 36, 64, 100];
/** Steps up and down from the end of a line, in heights of the label. */
const SLIDES = [-1.1, 1.1, -1.4, 1.4, -2.2, 2.2];
/** Penalties, expressed as equivalent pixels of distance. */
const COST = { line: 70, solid: 110, turn: 7, anchor: 4, wrap: 14 };
const LINE_HEIGHT = 1.2;

interface Place {
  readonly box: Box;
  readonly anchor: Point;
  readonly rows: readonly string[];
  readonly cost: number;
}

interface PlacedLabel {
  readonly label: Label;
  readonly box: Box;
  readonly shapes: readonly Shape[];
}

/** Places strong labels first, and omits labels that have no free position. */
export function placeLabels(labels: readonly Label[], obstacles: Obstacles, font: Font): readonly PlacedLabel[] {
  const texts = [...obstacles.texts];
  const lines = [...obstacles.lines];
  return labels
    .toSorted((a, b) => Number(b.isStrong) - Number(a.isStrong))
    .flatMap((label) => {
      const places = placesFor(label, obstacles.bounds, font).toSorted((a, b) => a.cost - b.cost);
      const place = cheapestPlace(places, (one) => penaltyOf(one, { ...obstacles, texts, lines }));
      if (place === undefined) return [];
      const { box, anchor, rows } = place;
      const { hue, isStrong, gap } = label;
      const edge = nearestIn(box, anchor);
      const leader = distance(anchor, edge) > gap + 12 ? [[anchor, edge]] : [];
      const isCovering = coverCost(box, obstacles) > 0;
      texts.push(padded(box, 1));
      lines.push(...leader);
      const shapes = [
        ...leader.map((points) => line(points, { stroke: hue, strokeWidth: 1 })),
        ...(isStrong
          ? [rect(box, 7, { fill: hue })]
          : isCovering
            ? [rect(box, 4, { fill: 'surface', opacity: 0.88 })]
            : []),
        ...centredLines(rows, centreOf(box), LINE_HEIGHT * font.size, font, isStrong ? 'surface' : hue),
      ];
      return [{ label, box, shapes }];
    });
}

function penaltyOf({ box, anchor }: Place, obstacles: Obstacles): number {
  if (obstacles.texts.some((other) => overlaps(other, box))) return Infinity;
  const edge = nearestIn(box, anchor);
  const struck = obstacles.texts.filter((other) => crosses(other, anchor, edge)).length;
  return coverCost(box, obstacles) + struck * COST.line;
}

function coverCost(box: Box, { lines, solids }: Obstacles): number {
  const isHit = (a: Point, b: Point = a) =>
    Math.max(a.x, b.x) >= box.x &&
    Math.min(a.x, b.x) <= box.x + box.width &&
    (distanceToBox(a, box) === 0 || distanceToBox(b, box) === 0 || crosses(box, a, b));
  const crossed = lines.filter((points) => points.some((point, index) => isHit(point, points[index + 1])));
  return COST.line * Math.min(3, crossed.length) + (solids.some((solid) => overlaps(solid, box)) ? COST.solid : 0);
}

function placesFor({ words, isStrong, anchors, side, gap }: Label, bounds: Box, font: Font): readonly Place[] {
  const padding = isStrong ? 0.5 * font.size : 2;
  const widest = bounds.width - 2 * padding;
  const narrow = balanced(words, font, Math.min(widest, Math.max(7 * font.size, 0.66 * textWidth(words, font))));
  const wraps = [balanced(words, font, widest), ...(narrow.length > 1 && !narrow.join().includes('…') ? [narrow] : [])];
  const [wantedX, wantedY] = TOWARDS[side];
  return wraps.flatMap((rows, wrap) => {
    const width = widestOf(rows, font) + 2 * padding;
    const height = rows.length * LINE_HEIGHT * font.size + padding;
    if (height > bounds.height) return [];
    // Labels at the ends of lines form a column.
    const column = (side === 'right' ? anchors.slice(0, 1) : []).flatMap((anchor) =>
      SLIDES.map((slide): Place => {
        const centre = { x: anchor.x + gap + width / 2, y: anchor.y + slide * height };
        const box = within(bounds, centre, { width, height });
        return {
          box,
          anchor,
          rows,
          cost: COST.turn * Math.abs(slide) + distance(centre, centreOf(box)) + COST.wrap * wrap,
        };
      }),
    );
    const around = anchors.flatMap((anchor, rank) =>
      DIRECTIONS.flatMap(([dx, dy]) =>
        DISTANCES.map((far): Place => {
          const reach = (gap + far) * (dx * dy === 0 ? 1 : 0.7);
          const centre = { x: anchor.x + dx * (reach + width / 2), y: anchor.y + dy * (reach + height / 2) };
          const box = within(bounds, centre, { width, height });
          const turn = Math.abs(dx - wantedX) + Math.abs(dy - wantedY);
          const shift = distance(centre, centreOf(box)) / 5;
          return { box, anchor, rows, cost: far + shift + COST.turn * turn + COST.anchor * rank + COST.wrap * wrap };
        }),
      ),
    );
    return [...around, ...column];
  });
}

function within(bounds: Box, centre: Point, size: Size): Box {
  const corners = { ...bounds, width: bounds.width - size.width, height: bounds.height - size.height };
  return { ...size, ...nearestIn(corners, boxAt(centre, size)) };
}
