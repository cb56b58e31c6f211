/** Routes a link between two boxes that stand anywhere. */

import {
  asideOf,
  type Box,
  between,
  centreOf,
  distanceToBox,
  type Point,
  padded,
} from '../../../core/base/geometry.ts';
import { passesThrough, trackOf } from '../../track.ts';
import type { PairNeeds } from '../needs/space-needs.ts';
import { LANE, type PlacedCard, type Route } from './arrangement.ts';
import type { ProcessBoxes } from './process-boxes.ts';

/** How far to the side a link may bend. */
const BENDS = [0, ...[40, 70, 100, 140, 190, 250].flatMap((by) => [by, -by])];
const SHORTEST = 26;
const HALF_WIDTH = 0.6 * LANE;

/** Straight, or with the least bend that avoids the others and leaves room for an arrow. */
export function freeRoute(pair: PairNeeds, boxes: ProcessBoxes, frame: Box): Route | undefined {
  const [a, b] = [pair.a, pair.b].map((id) => boxes.get(id));
  if (a === undefined || b === undefined) return undefined;
  const [start, end] = [centreOf(a), centreOf(b)];
  const middle = between(start, end, 0.5);
  const aside = asideOf(start, end, HALF_WIDTH);
  const exit = (box: Box, towards: Point) => exitPoint({ box, reserved: box }, towards, 0);
  const routes = BENDS.map((by): Route => {
    const { x, y } = asideOf(start, end, by);
    const bend = { x: middle.x + x, y: middle.y + y };
    const points = by === 0 ? [exit(a, end), exit(b, start)] : [exit(a, bend), bend, exit(b, bend)];
    return { ...pair, lanes: 1, waypoints: points.map((point) => ({ ...point, aside })) };
  });
  return (
    routes.find(
      (route) => isPassable(route, boxes, frame, HALF_WIDTH) && trackOf(route, pair.a, 0).length >= SHORTEST,
    ) ?? routes[0]
  );
}

/** It stays in the frame, and runs through no box. */
export function isPassable(route: Route, boxes: ProcessBoxes, frame: Box, clearance = 0): boolean {
  const { points } = trackOf(route, route.a, 0);
  return (
    points.every((point) => distanceToBox(point, frame) === 0) &&
    [...boxes].every(
      ([id, box]) => !passesThrough(points, padded(box, id === route.a || id === route.b ? -2 : clearance)),
    )
  );
}

/** The point at which a line from the card's centre leaves the card, with lanes `half` away on both sides. */
export function exitPoint(
  { box, reserved }: Pick<PlacedCard, 'box' | 'reserved'>,
  towards: Point,
  half: number,
): Point {
  const from = centreOf(box);
  const { x, y } = asideOf(from, towards, half);
  const outer: Box = {
    x: reserved.x - Math.abs(x),
    y: reserved.y - Math.abs(y),
    width: reserved.width + 2 * Math.abs(x),
    height: reserved.height + 2 * Math.abs(y),
  };
  const shareOf = (start: number, end: number, low: number, length: number) =>
    end === start ? Infinity : ((end > start ? low + length : low) - start) / (end - start);
  return between(
    from,
    towards,
    Math.min(shareOf(from.x, towards.x, outer.x, outer.width), shareOf(from.y, towards.y, outer.y, outer.height)),
  );
}
