/** Words at a point of a lane. Each takes the best place that is still free, and has a stem to its point. */

import { least } from 'd3';
import { centreOf, clamp } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import type { Color } from '../colors.ts';
import { isClear, isFree, type Occupied } from '../scene/marks/labels.ts';
import { circle, labelled, line, type Paint, rect, type Shape, text } from '../shapes.ts';
import { type Font, fitted, textWidth } from '../text.ts';
import { passesThrough } from '../track.ts';
import type { Plane } from './plane.ts';
import { xOf } from './scale.ts';

export interface LaneNote {
  readonly lane: number;
  readonly at: TrueTime;
  /** The first that has room is written. */
  readonly wordings: readonly string[];
  readonly font: Font;
  readonly color: Color;
  /** Puts the words into a box. */
  readonly paint?: Paint;
  /** It is left out rather than written over an arrow. */
  readonly isOptional?: boolean;
}

/** In ems. */
const LONGEST = 20;

export function drawNote({ rows, scale }: Plane, note: LaneNote, taken: Occupied): readonly Shape[] {
  const { font, color, paint, isOptional } = note;
  const x = xOf(scale, note.at);
  const row = rows.rows[note.lane];
  if (row === undefined || x < 0 || x > scale.width) return [];
  const height = font.size * (paint && rows.isTall ? 1.45 : 1.15);
  const near = Math.max(row.edge, 4) + height / 2 + 3;
  const side = row === rows.ordered.at(-1) && row.place > 0 ? 1 : -1;
  // Farther away, it would seem to belong to the next lane.
  const distances = [near, near + 4, near + 0.8 * font.size, near + 1.6 * font.size].filter(
    (one) => one === near || one <= row.height / 2 + 3,
  );
  const places = note.wordings.filter(Boolean).flatMap((whole) => {
    const words = fitted(whole, font, Math.min(LONGEST * font.size, scale.width - 2 * font.size));
    const width = textWidth(words, font) + (paint ? 0.8 * font.size : 4);
    return distances.flatMap((away) =>
      [side, -side].flatMap((sign) =>
        [-width / 2, -4, 4 - width, 10, -10 - width, 40, -40 - width].map((dx) => ({
          words,
          x: clamp(x + dx, 1, scale.width - width - 1),
          y: row.y + sign * away - height / 2,
          width,
          height,
        })),
      ),
    );
  });
  const box =
    places.find((one) => isFree(one, taken, 0)) ??
    (isOptional
      ? undefined
      : least(
          places.filter((one) => isClear(one, taken, 0)),
          (one) => taken.arrows.filter((points) => passesThrough(points, one)).length,
        ));
  if (box === undefined) return [];
  taken.labels.push({ ...box, x: box.x - 3, width: box.width + 6 });
  const foot = { x, y: row.y + Math.sign(box.y - row.y) * row.edge };
  const hue = paint?.stroke ?? color;
  return labelled(box.words, [
    line([foot, { x: clamp(x, box.x, box.x + box.width), y: centreOf(box).y }], { stroke: hue, strokeWidth: 1 }),
    circle(foot, 2.5, { fill: hue }),
    rect(box, 4, paint ?? { fill: 'surface' }),
    text(box.words, centreOf(box), font, color, 'middle'),
  ]);
}
