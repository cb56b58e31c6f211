/** Polyline geometry for a track, which is one lane of a route. */
import {
  type Box,
  between,
  clamp,
  cross,
  crosses,
  crossingShare,
  distance,
  distanceToBox,
  distanceToSegment,
  type Point,
} from '../core/base/geometry.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import type { Route } from './scene/layout/arrangement.ts';

export interface Track {
  readonly points: readonly Point[];
  readonly length: number;
}

export type Segment = readonly [Point, Point];

const BEND_RADIUS = 16;
/** A route with a single bend gets this larger radius, so that it looks like one curve. */
const CURVE_RADIUS = 60;

/** The track from `from` to the route's other end, offset from the centre line by `lane` × `aside`. */
export function trackOf({ a, waypoints }: Route, from: ProcessId, lane: number): Track {
  const side = from === a ? lane : -lane;
  const points = waypoints.map(({ x, y, aside }) => ({ x: x + aside.x * side, y: y + aside.y * side }));
  return trackThrough(withRoundBends(from === a ? points : points.reverse()));
}

export function trackThrough(points: readonly Point[]): Track {
  return { points, length: segmentsOf(points).reduce((sum, [a, b]) => sum + distance(a, b), 0) };
}

export function horizontal(y: number, from: number, to: number): Segment {
  return [
    { x: from, y },
    { x: to, y },
  ];
}

export function vertical(x: number, from: number, to: number): Segment {
  return [
    { x, y: from },
    { x, y: to },
  ];
}

function segmentsOf(points: readonly Point[]): readonly Segment[] {
  return points.slice(1).map((point, index) => [points[index] ?? point, point]);
}

export function withRoundBends(points: readonly Point[]): readonly Point[] {
  const radius = points.length === 3 ? CURVE_RADIUS : BEND_RADIUS;
  return points.flatMap((point, index) => {
    const before = points[index - 1];
    const after = points[index + 1];
    if (before === undefined || after === undefined) return [point];
    const towards = (other: Point) => between(point, other, Math.min(0.5, radius / (distance(point, other) || 1)));
    const start = towards(before);
    const end = towards(after);
    return [0, 0.2, 0.4, 0.6, 0.8, 1].map((share) =>
      between(between(start, point, share), between(point, end, share), share),
    );
  });
}

/** `share`: from 0 at its start to 1 at its end. */
export function pointOn(track: Track, share: number): Point {
  return walk(track, share)[0];
}

/** The track's points up to the fraction `share` of its length. */
export function upTo(track: Track, share: number): readonly Point[] {
  const [end, passed] = walk(track, share);
  return [...track.points.slice(0, passed), end];
}

function walk({ points, length }: Track, share: number): readonly [reached: Point, passed: number] {
  let left = clamp(share, 0, 1) * length;
  let last = points[0] ?? { x: 0, y: 0 };
  for (let index = 1; index < points.length; index += 1) {
    const next = points[index] ?? last;
    const step = distance(last, next);
    if (step > 0 && (left <= step || index === points.length - 1)) return [between(last, next, left / step), index];
    [left, last] = [left - step, next];
  }
  return [last, points.length - 1];
}

export function passesThrough(points: readonly Point[], box: Box): boolean {
  return points.some(
    (point, index) => distanceToBox(point, box) === 0 || (index > 0 && crosses(box, points[index - 1] ?? point, point)),
  );
}

export function linesCross(one: readonly Point[], other: readonly Point[]): boolean {
  const segments = segmentsOf(other);
  return segmentsOf(one).some(([a, b]) => segments.some(([c, d]) => cross(a, b, c, d)));
}

/** The part of a path before the first of `walls` that it meets. undefined: it meets none. */
export function upToWall(points: readonly Point[], walls: readonly Segment[]): readonly Point[] | undefined {
  for (const [index, [start, end]] of segmentsOf(points).entries()) {
    const shares = walls.filter((wall) => cross(start, end, ...wall)).map((wall) => crossingShare(start, end, ...wall));
    if (shares.length > 0) return [...points.slice(0, index + 1), between(start, end, Math.min(...shares))];
  }
  return undefined;
}

export function distanceToTrack(point: Point, { points }: Track): number {
  let least = Infinity;
  let last: Point | undefined;
  for (const next of points) {
    if (last !== undefined) least = Math.min(least, distanceToSegment(point, last, next));
    last = next;
  }
  return least;
}
