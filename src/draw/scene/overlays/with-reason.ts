/** Adds the deciding comparison to a finished picture of any form, so that it moves nothing. */
import { type Box, boxAt, contains, overlaps, type Point, type Size } from '../../../core/base/geometry.ts';
import { isOutdated, isReplaced } from '../../../story/moments/outdated.ts';
import { drawReason, reasonAt } from '../../reason.ts';
import type { Shape } from '../../shapes.ts';
import { FONTS, textFloor } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import { initialOccupied, type Occupied } from '../elements/labels.ts';
import { positionOf } from '../elements/travelling.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';

/** Of hiding a piece of a faint line or of a frame, in ems of distance. */
const BACKDROP_COST = 1.5;

export function withReason(picture: Picture, input: SceneInput, size: Size): Picture {
  const { run, moment, world, content } = input;
  if (moment === undefined || input.hidesNotes || input.isFilmed) return picture;
  const reason = reasonAt(run, moment, input.openRule, content.named);
  const anchor = reason && anchorOf(picture, reason.process);
  if (!anchor || isReplaced(run, moment, world.at)) return picture;
  const least = textFloor(size) / picture.scale;
  const backdrop = [...picture.ground, ...picture.links.flatMap(({ shapes }) => shapes)];
  const lines = backdrop.flatMap(linesOf);
  const frames = backdrop.flatMap(boxesOf);
  const label = drawReason(
    isOutdated(run, moment, world.at) ? { ...reason, tone: 'faded' } : reason,
    anchor,
    [Math.max(least, Math.min(FONTS.name.size, 1.3 * least)), least],
    occupiedIn(picture, backdrop, world.at),
    (box) =>
      BACKDROP_COST *
      (lines.filter((points) => passesThrough(points, box)).length +
        frames.filter((frame) => overlaps(frame, box) && !contains(frame, box)).length),
  );
  return { ...picture, labels: [...picture.labels, ...label] };
}

/** The card, or the moment's place on the lane. */
function anchorOf({ cards, acting }: Picture, process: string): Box | undefined {
  const card = cards.find(({ content }) => content.id === process);
  if (!card?.shapes.length || (card.presence ?? 'full') !== 'full') return undefined;
  return acting ?? card.box;
}

export function occupiedIn(picture: Picture, backdrop: readonly Shape[], at: number): Occupied {
  const { frame, cards, labels, pointers, links, focus, flights, timeAxes } = picture;
  // The ground of a plot is its data.
  const isObstacle = (one: Shape) =>
    one.kind === 'text' || one.stroke === 'fault' || (timeAxes !== undefined && one.stroke !== 'line');
  const drawn = [
    ...labels,
    ...pointers,
    ...backdrop.filter(isObstacle),
    ...links.flatMap(({ label }) => label),
    ...[...cards, ...focus].flatMap(({ shapes }) => shapes),
    ...[...focus, ...flights].flatMap(({ arrow }) => arrow),
  ];
  const pills = flights.flatMap((flight) =>
    flight.isFaint ? [] : flight.shapes.flatMap(boxesOf).map((box) => boxAt(positionOf(flight, at), box)),
  );
  return {
    ...initialOccupied(
      frame,
      cards.map(({ box }) => box),
    ),
    labels: drawn.filter(({ kind }) => kind === 'text').flatMap(boxesOf),
    swept: [
      ...drawn.filter(({ fill }) => fill).flatMap(boxesOf),
      ...pills,
      ...focus.flatMap(({ cross }) => cross ?? []),
    ],
    arrows: drawn.flatMap(linesOf),
  };
}

function boxesOf(shape: Shape): readonly Box[] {
  return shape.kind === 'path' ? [] : [shape.box];
}

/** The reverse of `pathThrough`. */
export function linesOf(shape: Shape): readonly (readonly Point[])[] {
  if (shape.kind !== 'path') return [];
  return shape.path
    .split(/(?=M)/)
    .map((part) => [...part.matchAll(/[ML]([-\d.]+) ([-\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) })));
}
