/** Routes messages between logs: straight between neighbours, otherwise around the rows. */

import { type Box, centreOf, clamp, type Point } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { trackOf } from '../../track.ts';
import { keptInside } from '../elements/lanes.ts';
import { freeRoute } from '../layout/free-route.ts';
import { columnX, type LogsLayout } from './layout.ts';

export interface Way {
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** Relative to the first visible column. */
  readonly column?: number | undefined;
}

const LANE = { across: 18, gutter: 11, between: 26 };
const GUTTER_MIDDLE = 22;
const SHORTEST_ARROW = 36;
/** How far below the rows an arrow crosses to their other side, px. */
const UNDERPASS = 6;
/** An arrow leaves its card off centre, by one pixel for this many that it climbs or falls. */
const RISE_PER_OFFSET = 6;

export function areNeighbours({ logs }: LogsLayout, { from, to }: Way): boolean {
  return logs.includes(from) && logs.includes(to) && Math.abs(logs.indexOf(from) - logs.indexOf(to)) === 1;
}

/** Arrows between the same two processes run side by side, in the given order. */
export function routeAll<Arrow extends Way>(
  layout: LogsLayout,
  arrows: readonly Arrow[],
): readonly (Arrow & { readonly points: readonly Point[] })[] {
  return arrows.flatMap((arrow) => {
    const ends = [arrow.from, arrow.to];
    const pair = arrows.filter(({ from, to }) => ends.includes(from) && ends.includes(to));
    const isStraight = !layout.isDense && areNeighbours(layout, arrow);
    // Only two arrows can stand close together: each needs a free side for its label.
    const isSpread = isStraight && pair.length > 2;
    const columnOf = (one: Way) =>
      isSpread ? undefined : (one.column ?? pair.find(({ column }) => column !== undefined)?.column);
    const bundle = isStraight ? pair.filter((one) => columnOf(one) === columnOf(arrow)) : pair;
    const lane = bundle.indexOf(arrow) - (bundle.length - 1) / 2;
    const spread = isSpread ? layout.block.width / (pair.length + 0.3) / LANE.between : 1;
    const points = routeOf(layout, { ...arrow, column: columnOf(arrow) }, lane * spread);
    return points === undefined ? [] : [{ ...arrow, points }];
  });
}

/** `lane`: 0 is the middle. A lane is the same line in both directions. */
export function routeOf(layout: LogsLayout, way: Way, lane = 0): readonly Point[] | undefined {
  const { logs, boxes } = layout;
  const { from, to, column } = way;
  const start = boxes.get(from);
  const end = boxes.get(to);
  if (start === undefined || end === undefined || from === to) return undefined;
  const isOfOneKind = logs.includes(from) === logs.includes(to);
  if (isOfOneKind ? start.y > end.y : logs.includes(from))
    return routeOf(layout, { from: to, to: from, column }, lane)?.toReversed();
  const ends = { from, to, start, end, lane };
  if (layout.loose?.some((id) => id === from || id === to)) return routeFreely(layout, ends);
  const isStacked = !logs.includes(from) && !logs.includes(to) && hasFreeGap(layout, start, end);
  if (isStacked) return routeDown(centreOf(start).x, ends);
  if (!layout.isDense && areNeighbours(layout, way))
    return routeDown(column === undefined ? centreOf(start).x : columnX(layout, column + 0.5), ends);
  return layout.isPortrait || isOfOneKind ? routeAround(layout, ends) : routeAcross(layout, ends);
}

/** A route is computed from a card to a log, or else downwards. */
interface Ends extends Way {
  readonly start: Box;
  readonly end: Box;
  readonly lane: number;
}

/** For a card that may stand anywhere. The arrow meets a log at the nearer end of its row. */
function routeFreely(
  { logs, boxes, frame }: LogsLayout,
  { from, to, start, end, lane }: Ends,
): readonly Point[] | undefined {
  const x = clamp(centreOf(start).x - end.height / 2, end.x, end.x + end.width - end.height);
  const obstacles = logs.includes(to) ? new Map(boxes).set(to, { ...end, x, width: end.height }) : boxes;
  const route = freeRoute({ a: from, b: to, words: 0, hasPointer: false }, obstacles, frame);
  return route && keptInside(frame, trackOf(route, from, 2 * lane).points);
}

function routeDown(x: number, { start, end, lane }: Ends): readonly Point[] {
  return [start.y + start.height, end.y].map((y) => ({ x: x + lane * LANE.between, y }));
}

/** Straight from a card beside the rows to a log. */
function routeAcross({ block }: LogsLayout, { start, end, lane }: Ends): readonly Point[] {
  const side = sideOf(start, block);
  const most = start.height / 4;
  const offset = clamp((centreOf(end).y - centreOf(start).y) / RISE_PER_OFFSET, -most, most);
  return [edgeOf(start, -side, lane * LANE.across + offset), edgeOf(end, side, lane * LANE.across)];
}

/** Along the gutter beside the rows, and below them if the ends are on different sides. */
function routeAround(
  { logs, block, frame, isPortrait }: LogsLayout,
  { from, to, start, end, lane }: Ends,
): readonly Point[] {
  const side = sideOf(start, block);
  const endSide = logs.includes(to) ? side : sideOf(end, block);
  const toGutter = block.width / 2 + GUTTER_MIDDLE - lane * LANE.gutter * Math.sign(end.y - start.y);
  const firstX = centreOf(block).x + side * toGutter;
  const lastX = centreOf(block).x + endSide * toGutter;
  // A card beside the rows has the gutter at its inner edge.
  const first = edgeOf(start, isPortrait || logs.includes(from) ? side : -side, lane * LANE.across);
  const last = edgeOf(end, isPortrait || logs.includes(to) ? endSide : -endSide, -lane * LANE.across);
  const below = side === endSide ? [] : [firstX, lastX].map((x) => ({ x, y: block.y + block.height + UNDERPASS }));
  return keptInside(frame, [first, { ...first, x: firstX }, ...below, { ...last, x: lastX }, last]);
}

/** −1 is left of the rows. A centred box counts as right. */
function sideOf(box: Box, block: Box): number {
  return centreOf(box).x < centreOf(block).x - 0.5 ? -1 : 1;
}

/** Whether one card stands right above the other, with room for an arrow and its label between them. */
function hasFreeGap({ boxes, isPortrait }: LogsLayout, upper: Box, lower: Box): boolean {
  const isBlocked = boxes.values().some(({ x, y }) => x === upper.x && y > upper.y && y < lower.y);
  return !isPortrait && !isBlocked && upper.x === lower.x && lower.y - upper.y - upper.height >= SHORTEST_ARROW;
}

function edgeOf(box: Box, side: number, down: number): Point {
  const { x, y } = centreOf(box);
  return { x: x + (side * box.width) / 2, y: y + clamp(down, 3 - box.height / 2, box.height / 2 - 3) };
}
