/** Places what lies over a finished diagram and moves nothing: the fences of partitions, cuts, and the author's own arrows. */

import { group, least, range } from 'd3';
import { partition } from '#strings/scene.ts';
import {
  asideOf,
  type Box,
  between,
  boxAt,
  clamp,
  distance,
  overlaps,
  type Point,
  type Size,
} from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { besideTrack } from '../../label-place.ts';
import { passesThrough, trackThrough } from '../../track.ts';
import type { Content, DrawnCut, Pointer } from './content.ts';
import { type Label, WORDS_FONT, wordsLabel } from './labels.ts';
import { cutPoints } from './place-cuts.ts';
import type { PlacedLabel, PlacedParts } from './placed-parts.ts';
import type { PlacedRemark } from './rows/remarks.ts';
import type { Turning } from './turning.ts';

interface Fence {
  readonly from: TrueTime;
  readonly box: Box;
  readonly label: PlacedLabel | undefined;
}

interface PlacedPointer extends Pointer {
  readonly points: readonly Point[];
  readonly label: PlacedLabel | undefined;
}

interface PlacedCut extends DrawnCut {
  readonly points: readonly Point[];
  readonly label: PlacedLabel | undefined;
}

export interface Overlays {
  readonly fences: readonly Fence[];
  readonly pointers: readonly PlacedPointer[];
  readonly cuts: readonly PlacedCut[];
}

interface Parts extends PlacedParts {
  readonly remarks: readonly PlacedRemark[];
}

/** With time along x. */
interface Plane extends Turning {
  readonly across: readonly number[];
  axis(at: TrueTime): number;
}

/** How far a fence reaches beyond its lanes, and begins before its time. A lost message's cross is inside it. */
const FENCE = { across: 26, along: 7 };
/** How far beyond its ends a cut's label may stand. */
const BEYOND = [2, 20, 38];
const CURVE = { points: 16, bow: 0.16, least: 14, most: 44, gap: 5 };
const SHARES = [0.5, 0.35, 0.65, 0.2, 0.8];
const DOT = { width: 14, height: 14 };

export function placeOverlays(content: Content, parts: Parts, plane: Plane): Overlays {
  const { lanes, dots, arrows, remarks } = parts;
  const lines = [...lanes.map(({ ends }) => ends), ...arrows.map(({ points }) => points)];
  const taken = [...lanes, ...dots, ...arrows, ...remarks].flatMap(({ label }) => label?.box ?? []);
  const covered = (box: Box) =>
    2 * taken.filter((other) => overlaps(box, other)).length +
    2 * dots.filter((dot) => overlaps(box, boxAt(dot, DOT))).length +
    lines.filter((points) => passesThrough(points, box)).length;
  const place = (label: Label | undefined, places: (size: Label) => readonly Box[]) => {
    const box = label && least(places(label), covered);
    if (box) taken.push(box);
    return label && box && { ...label, box };
  };
  const fences = fenceBoxes(content, plane).map(({ from, box, isFirst }) => ({
    from,
    box: plane.turnedBox(box),
    label: place(wordsLabel(isFirst ? { text: partition } : undefined, WORDS_FONT, 'fault'), (size) =>
      alongEdges(box, plane.turnedSize(size)).map(plane.turnedBox),
    ),
  }));
  const pointers = (content.pointers ?? []).map((pointer) => {
    const [start, end] = [dots[pointer.from] ?? { x: 0, y: 0 }, dots[pointer.to] ?? { x: 0, y: 0 }];
    const curves = [1, -1].map((side) => curve(start, end, side));
    const points = least(curves, (one) => taken.filter((box) => passesThrough(one, box)).length) ?? [];
    lines.push(points);
    return {
      ...pointer,
      points,
      label: place(wordsLabel(pointer.words, WORDS_FONT, 'accent'), (size) => beside(points, size)),
    };
  });
  const cuts = (content.cuts ?? []).map((cut) => {
    const points = cutPoints(content, parts, plane, cut);
    const label = wordsLabel(cut.name ? { text: cut.name } : undefined, WORDS_FONT, 'accent');
    const ends = points.map(plane.unturned);
    return { ...cut, points, label: place(label, (size) => atEnds(ends, plane.turnedSize(size)).map(plane.turnedBox)) };
  });
  return { fences, pointers, cuts };
}

/** As on the timeline, each group of adjacent lanes is fenced in, on every side but the first. */
function fenceBoxes({ walls = [] }: Content, { across, axis }: Plane) {
  return walls.flatMap(({ from, to, sides }) => {
    const x = axis(from) - FENCE.along;
    const width = Math.max(axis(to) - FENCE.along - x, 2 * FENCE.along);
    return sides
      .slice(1)
      .flatMap((side) => [...group(side, (lane, index) => lane - index).values()])
      .map((adjacent, index) => {
        const [top = 0, bottom = 0] = [across[adjacent[0] ?? 0], across[adjacent.at(-1) ?? 0]];
        const box = { x, width, y: top - FENCE.across, height: bottom - top + 2 * FENCE.across };
        return { from, box, isFirst: index === 0 };
      });
  });
}

/** Just outside the two long edges, from the start on. */
function alongEdges(box: Box, { width, height }: Size): readonly Box[] {
  return range(box.x, Math.max(box.x + 1, box.x + box.width - width), 20).flatMap((x) =>
    [box.y + box.height + 2, box.y - height - 2].map((y) => ({ x, y, width, height })),
  );
}

/** Beyond the last lane or the first, as near as other labels allow. */
function atEnds(points: readonly Point[], size: Size): readonly Box[] {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return [];
  return BEYOND.map((far) => far + size.height / 2).flatMap((far) => [
    boxAt({ x: last.x, y: last.y + far }, size),
    boxAt({ x: first.x, y: first.y - far }, size),
  ]);
}

/** It bows, so that it is not taken for a message. */
function curve(start: Point, end: Point, side: number): readonly Point[] {
  const length = distance(start, end);
  const bow = asideOf(start, end, side * clamp(CURVE.bow * length, CURVE.least, CURVE.most));
  const gap = Math.min(0.2, CURVE.gap / length);
  return range(CURVE.points + 1).map((index) => {
    const t = gap + ((1 - 2 * gap) * index) / CURVE.points;
    const { x, y } = between(start, end, t);
    return { x: x + 4 * t * (1 - t) * bow.x, y: y + 4 * t * (1 - t) * bow.y };
  });
}

function beside(points: readonly Point[], size: Label): readonly Box[] {
  return SHARES.flatMap((share) => {
    const { at, normal, far } = besideTrack(trackThrough(points), share, size, 4);
    return [far, -far].map((by) => boxAt({ x: at.x + by * normal.x, y: at.y + by * normal.y }, size));
  });
}
