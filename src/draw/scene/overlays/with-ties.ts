/** A label that stands nearer to another line than to its own arrow is tied to that arrow by a thin line. */

import { least, range } from 'd3';
import { centreOf, distanceToBox, type Point } from '../../../core/base/geometry.ts';
import { labelled, line, type Shape } from '../../shapes.ts';
import { distanceToTrack, pointOn, trackThrough } from '../../track.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import type { Picture } from '../picture.ts';
import { isAmong } from './with-links.ts';

export function withTies(picture: Picture): Picture {
  const ties = picture.focus.filter((arrow) => isMisleading(arrow, picture)).flatMap(drawTie);
  // They lie under all labels.
  return ties.length === 0 ? picture : { ...picture, pointers: [...picture.pointers, ...ties] };
}

function isMisleading({ shapes, box, words, step, isUpcoming }: DrawnFocus, { focus, links }: Picture): boolean {
  if (shapes.length === 0 || isUpcoming) return false;
  const gapTo = (points: readonly Point[]) => distanceToTrack(centreOf(box), { points, length: 0 });
  const alike = focus.filter((one) => one.words === words && one.step === step);
  const own = Math.min(...alike.map(({ points }) => gapTo(points)));
  return [
    ...focus.filter((one) => one.weight !== 'sibling' && !alike.includes(one)),
    ...links.filter((one) => one.shapes.length > 0 && !one.isEdge && !isAmong(alike, one)).map(({ track }) => track),
  ].some(({ points }) => gapTo(points) < own - 1);
}

function drawTie({ box, points, color, shapes }: DrawnFocus): readonly Shape[] {
  const track = trackThrough(points);
  const feet = range(0.15, 0.71, 0.05).map((share) => pointOn(track, share));
  const foot = least(feet, (point) => distanceToBox(point, box)) ?? centreOf(box);
  const tie = [line([centreOf(box), foot], { stroke: color, strokeWidth: 1.2 })];
  return labelled(shapes[0]?.label ?? '', tie);
}
