/** Places the labels of messages. Each is clearly nearer to its own arrow than to any other, or it gets no place. */

import { cross, extent, group } from 'd3';
import { present } from '../../../core/base/assert.ts';
import {
  type Box,
  boxAt,
  distanceToBox,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import { besideTrack } from '../../label-place.ts';
import { passesThrough, type Track, trackThrough } from '../../track.ts';
import type { Content } from './content.ts';
import type { Placed } from './place-events.ts';

export interface PlacedWords {
  /** By arrow. */
  readonly boxes: readonly (Box | undefined)[];
  /** An arrow of each label that has no place. */
  readonly missing: readonly number[];
}

/** Before its arrow in time, on it, or after it. */
export type LabelSide = -1 | 0 | 1;

const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86, 0.07, 0.93];
const GAP = 2;
/** A label on its arrow leaves this much of both ends in view. */
const END = 14;
/** The sine of the angle with the lanes from which an arrow has room before and after it. */
const STEEP = 0.4;
/** Other arrows keep this distance from a label beside its arrow, and from one on it. */
const APART = { beside: 10, on: 2 };

interface WordOptions {
  /** The size of each arrow's label, if it has one. */
  readonly sizes: readonly (Size | undefined)[];
  /** Between two lanes. */
  readonly gap: number;
  readonly sides: readonly LabelSide[];
}

/** The search for one label's place. */
interface Search extends WordOptions {
  readonly size: Size;
  /** Of all arrows. */
  readonly tracks: readonly Track[];
  /** The arrows at which the label may stand. */
  readonly own: readonly number[];
  readonly taken: readonly Box[];
}

interface Obstacles {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Track[];
}

/** Each label takes the first of `sides` on which it has a place. */
export function placeWords({ arrows }: Content, placed: Placed, options: WordOptions): PlacedWords {
  const { sizes } = options;
  const boxes: (Box | undefined)[] = arrows.map(() => undefined);
  const missing: number[] = [];
  const taken: Box[] = [...placed.obstacles];
  const tracks = placed.arrows.map(trackThrough);
  const bySend = group(arrows.keys(), (index) => arrows[index]?.from);
  for (const worded of arrowsByLabel(arrows)) {
    const [first = 0] = worded;
    const size = sizes[first];
    if (size === undefined) continue;
    // The one label of a broadcast may stand at any of its arrows.
    const wordless = bySend.get(arrows[first]?.from)?.filter((one) => !sizes[one]) ?? [];
    const search = { ...options, size, tracks, taken, own: [...worded, ...wordless] };
    const obstacles = obstaclesNear(search);
    const place = findPlace(worded, search, obstacles) ?? findPlace(wordless, search, obstacles);
    if (place === undefined) missing.push(first);
    else {
      boxes[sizes[place.index] ? place.index : first] = place.box;
      taken.push(padded(place.box, GAP));
    }
  }
  return { boxes, missing };
}

/** The arrows of a broadcast share the lab's label. */
function arrowsByLabel(arrows: Content['arrows']): Iterable<readonly number[]> {
  return group(arrows.keys(), (index) => {
    const { from, words } = present(arrows[index], 'arrow');
    return words?.lines ? index : `${from} ${words?.text}`;
  }).values();
}

/** Leaves out what the label cannot reach, so that a long diagram stays fast. */
function obstaclesNear({ size, tracks, own, taken }: Search): Obstacles {
  const ownPoints = own.flatMap((index) => tracks[index]?.points ?? []);
  const [from = 0, to = 0] = extent(ownPoints, ({ x }) => x);
  const reach = size.width + 2 * APART.beside;
  const isNear = (left = 0, right = 0) => right > from - reach && left < to + reach;
  return {
    boxes: taken.filter(({ x, width }) => isNear(x, x + width)),
    arrows: tracks.filter(({ points }, index) => isNear(points[0]?.x, points.at(-1)?.x) && !own.includes(index)),
  };
}

function findPlace(arrows: readonly number[], search: Search, obstacles: Obstacles): Place | undefined {
  const { sides, tracks, gap, size } = search;
  for (const side of sides)
    for (const [share, index] of cross(SHARES, arrows)) {
      const place = boxesBeside(present(tracks[index], 'track'), { share, side, gap }, size)
        .map((box) => ({ box, index, side }))
        .find((one) => isClearOf(obstacles, one) && suitsOwnArrows(search, one));
      if (place) return place;
    }
  return undefined;
}

function isClearOf({ arrows, boxes }: Obstacles, { box, side }: Place): boolean {
  const apart = padded(box, side === 0 ? APART.on : APART.beside);
  const close = padded(box, GAP);
  return !arrows.some(({ points }) => passesThrough(points, apart)) && !boxes.some((other) => overlaps(close, other));
}

/** The label is next to its arrow, and covers no arrow of its broadcast but the one that it is meant to be on. */
function suitsOwnArrows({ tracks, own }: Search, { box, index, side }: Place): boolean {
  const { points } = present(tracks[index], 'track');
  if (side === 0 && !showsEnds(points, box)) return false;
  const uncovered = side === 0 ? own.filter((one) => one !== index) : own;
  return (
    passesThrough(points, padded(box, 2 * GAP)) &&
    !uncovered.some((one) => passesThrough(tracks[one]?.points ?? [], box))
  );
}

function showsEnds(points: readonly Point[], box: Box): boolean {
  return [points[0], points.at(-1)].every((end) => end && distanceToBox(end, box) > END);
}

interface Place {
  readonly box: Box;
  /** Of the arrow. */
  readonly index: number;
  readonly side: LabelSide;
}

/** Off the arrow along time, or at a right angle. A box stays between the two lanes that this point is between. */
function boxesBeside(
  track: Track,
  { share, side, gap }: { readonly share: number; readonly side: number; readonly gap: number },
  size: Size,
): readonly Box[] {
  const { at, normal, far } = besideTrack(track, share, size, GAP);
  const away = side * far * (Math.sign(normal.x) || 1);
  const lane = Math.floor(at.y / gap) * gap;
  const [across, along] = [
    { x: at.x + away * normal.x, y: at.y + away * normal.y },
    { x: at.x + away / normal.x, y: at.y },
  ];
  return (Math.abs(normal.x) > STEEP ? [along, across] : [across])
    .map((centre) => boxAt(centre, size))
    .filter(({ y, height }) => y > lane + GAP && y + height < lane + gap - GAP);
}
