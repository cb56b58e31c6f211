/** Assigns the focus arrows to parallel lanes between cards. */

import type { Box, Point } from '../../../core/base/geometry.ts';
import { nearestIn, padded } from '../../../core/base/geometry.ts';
import { trackOf } from '../../track.ts';
import type { FocusArrow } from '../input/focus-arrows.ts';
import type { Arrangement, Route } from '../layout/arrangement.ts';
import { pairKey } from '../needs/space-needs.ts';
import { type Board, fromCardToCard } from './arrow.ts';
import type { RoutedArrow } from './arrow-line.ts';

export type Ends = Pick<FocusArrow, 'from' | 'to'>;

/** Reroutes the links that currently have an arrow, so that unused links take no space on the cards' edges. */
export function boardFor(arrangement: Arrangement, boxes: Board['boxes'], arrows: readonly Ends[]): Board {
  const { routes, reroute, needs } = arrangement;
  const busy = new Set(arrows.map(({ from, to }) => pairKey(from, to)));
  const pairs = [...needs.pairs].flatMap(([key, pair]) => (busy.has(key) ? [pair] : []));
  return { ...arrangement, boxes, routes: new Map([...routes, ...(reroute?.(pairs) ?? [])]) };
}

/** Orders a link's arrows from top to bottom. If lanes run out, arrows in the same direction share one. */
export function alongRoutes(arrows: readonly FocusArrow[], board: Board): readonly RoutedArrow[] {
  const lines = new Map<string, readonly Point[]>();
  return arrows.flatMap((arrow) => {
    const { from, to } = arrow;
    const key = pairKey(from, to);
    const route = board.routes.get(key);
    if (route === undefined) return [];
    const onLink = arrows.filter((other) => pairKey(other.from, other.to) === key);
    const own = onLink.length === arrows.length && spread(arrow, onLink.indexOf(arrow), onLink.length, route, board);
    if (own) return [{ ...arrow, points: own }];
    const isApart = onLink.length <= (route.lanes === 2 ? 4 : 2);
    const laneOf = (one: FocusArrow) =>
      `${key} ${isApart ? onLink.indexOf(one) : `${one.from} ${one.fate === 'lost' || one.fate === 'silent'} ${one.progress === undefined}`}`;
    const lanes = [...new Set(onLink.map(laneOf))];
    const offset = offsetOf(lanes.indexOf(laneOf(arrow)), lanes.length, route);
    const points =
      lines.get(laneOf(arrow)) ??
      keptInside(
        board.frame,
        fromCardToCard(trackOf(route, from, from === route.a ? offset : -offset), from, to, board),
      );
    lines.set(laneOf(arrow), points);
    return [{ ...arrow, points }];
  });
}

/** The outer lane of a detour keeps this far inside the frame. */
const EDGE = 2;

export function keptInside(frame: Box, points: readonly Point[]): readonly Point[] {
  return points.map((point) => nearestIn(padded(frame, -EDGE), point));
}

/** The distance between spread lines at which a label fits between them, and their distance from a card's corner. */
const SPREAD = { horizontal: 50, vertical: 160, inset: 8, least: 21 };

/** Spreads an exchange of three or more messages over the full sides of two facing cards. */
function spread(
  { from, to }: Ends,
  index: number,
  count: number,
  route: Route,
  { boxes }: Board,
): readonly Point[] | undefined {
  const a = boxes.get(from);
  const b = boxes.get(to);
  if (a === undefined || b === undefined || count < 3 || route.waypoints.length > 2 || route.hasPointer)
    return undefined;
  const isBeside = a.x + a.width < b.x || b.x + b.width < a.x;
  const [across, side, along, depth] = isBeside
    ? (['y', 'height', 'x', 'width'] as const)
    : (['x', 'width', 'y', 'height'] as const);
  const low = Math.max(a[across], b[across]);
  const high = Math.min(a[across] + a[side], b[across] + b[side]);
  const gap = isBeside
    ? Math.min(SPREAD.horizontal, (high - low - 2 * SPREAD.inset) / (count - 1))
    : Math.min(SPREAD.vertical, (high - low) / (count - 0.5));
  if (gap < SPREAD.least) return undefined;
  const at = (low + high) / 2 + (index - (count - 1) / 2) * gap;
  const ends = a[along] < b[along] ? [a[along] + a[depth], b[along] - 2] : [a[along], b[along] + b[depth] + 2];
  return ends.map((end) => (isBeside ? { x: end, y: at } : { x: at, y: end }));
}

/** A lane's offset in multiples of the route's `aside`. A single arrow leaves the middle lane to a pointer. */
function offsetOf(index: number, count: number, { lanes, hasPointer }: Route): number {
  if (count === 1) return hasPointer ? 1 : 0;
  return (1 - (2 * index) / (count - 1)) * (count > 2 && lanes === 2 ? 3.5 : 1);
}
