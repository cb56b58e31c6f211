/** Collision tests and candidate positions for labels. A label never moves once it is placed. */

import { range } from 'd3';
import {
  type Box,
  boxAt,
  centreOf,
  contains,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import { besideTrack } from '../../label-place.ts';
import { passesThrough, pointOn, type Segment, type Track } from '../../track.ts';

/** The occupied areas of a picture. Drawing functions add to these arrays. */
export interface Occupied {
  readonly frame: Box;
  readonly cards: readonly Box[];
  readonly labels: Box[];
  /** The areas that moving message pills pass through. */
  readonly swept: Box[];
  readonly arrows: (readonly Point[])[];
  /** The lines of partitions, at which lost messages end. */
  readonly walls: Segment[];
  /** The links that will be drawn as faulty. Arrow labels avoid them. */
  readonly faulty?: readonly (readonly Point[])[];
  /** An extra cost, specific to the picture, for placing an arrow's label in this box. */
  readonly costOf?: (box: Box, track: Track) => number;
}

export function initialOccupied(frame: Box, cards: readonly Box[]): Occupied {
  return {
    frame,
    cards,
    labels: [],
    swept: [],
    arrows: [],
    walls: [],
  };
}

/** Whether the box is inside the frame, overlaps no label, and is at least `margin` from every card. */
export function isClear(box: Box, { frame, cards, labels }: Occupied, margin = 2): boolean {
  const forCards = padded(box, margin);
  const forLabels = padded(box, 1);
  return (
    contains(frame, box) &&
    !cards.some((card) => overlaps(card, forCards)) &&
    !labels.some((label) => overlaps(label, forLabels))
  );
}

/** Like `isClear`, but also avoids message pills and arrows. */
export function isFree(box: Box, occupied: Occupied, margin?: number): boolean {
  return (
    isClear(box, occupied, margin) &&
    !occupied.swept.some((other) => overlaps(other, box)) &&
    !occupied.arrows.some((points) => passesThrough(points, box))
  );
}

interface PlacementOptions {
  /** The least distance from a card. */
  readonly margin?: number;
  /** If no place is free, the label may lie on a line. */
  readonly mayCoverLines?: boolean;
}

/** Returns the first free place and marks it as occupied. `places` is in order of preference. */
export function claimPlace<Place extends Box | { readonly box: Box }>(
  places: readonly Place[],
  occupied: Occupied,
  { margin, mayCoverLines }: PlacementOptions = {},
): Place | undefined {
  const boxOf = (place: Box | { readonly box: Box }) => ('box' in place ? place.box : place);
  const found =
    places.find((place) => isFree(boxOf(place), occupied, margin)) ??
    (mayCoverLines ? places.find((place) => isClear(boxOf(place), occupied, margin)) : undefined);
  if (found !== undefined) occupied.labels.push(boxOf(found));
  return found;
}

const FROM_THE_MIDDLE = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

export function placesOn(track: Track, size: Size): readonly Box[] {
  return FROM_THE_MIDDLE.map((share) => boxAt(pointOn(track, share), size));
}

/** Candidate boxes on both sides of the track, at a distance of `gap`. */
export function placesBeside(track: Track, size: Size, gap: number): readonly Box[] {
  return FROM_THE_MIDDLE.flatMap((share) => {
    const { at, normal, far } = besideTrack(track, share, size, gap);
    return [far, -far].map((by) => boxAt({ x: at.x + normal.x * by, y: at.y + normal.y * by }, size));
  });
}

const TAG_GAP = 3;

export function placesAround(box: Box, size: Size): readonly Box[] {
  const { x, y } = centreOf(box);
  const across = (box.width + size.width) / 2 + TAG_GAP;
  const down = (box.height + size.height) / 2 + TAG_GAP;
  const centres = [0, -0.5, 0.5, -0.9, 0.9].flatMap((shift) =>
    [-1, 1].flatMap((sign) => [
      { x: x + shift * across, y: y + sign * down },
      { x: x + sign * across, y: y + shift * down },
    ]),
  );
  return centres.map((centre) => boxAt(centre, size));
}

/** The margin at the left and right of the frame, px. */
const EDGE = 8;

/** Candidate boxes across the whole frame, row by row. They start at the top left, where the sentence begins. */
export function placesAcross({ x, y, width, height }: Box, size: Size): readonly Box[] {
  const last = x + width - size.width - EDGE;
  return range(y + 2, y + height, size.height / 2).flatMap((top) =>
    [...range(x + EDGE, last, size.width / 2), last].map((left) => ({ ...size, x: left, y: top })),
  );
}
