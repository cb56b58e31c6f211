/** Routes messages between logs: straight between neighbours, otherwise around the rows. */

import { type Box, centreOf, clamp, type Point } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { trackOf } from '../../track.ts';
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
  const { logs, boxes, block } = layout;
  const { from, to, column } = way;
  const start = boxes.get(from);
  const end = boxes.get(to);
  if (start === undefined || end === undefined || from === to) return undefined;
  const isOfOneKind = logs.includes(from) === logs.includes(to);
  if (isOfOneKind ? start.y > end.y : logs.includes(from))
    return routeOf(layout, { from: to, to: from, column }, lane)?.toReversed();
  if (layout.loose?.some((id) => id === from || id === to)) {
    // An arrow meets a log at the nearer end of its row.
    const x = clamp(centreOf(start).x - end.height / 2, end.x, end.x + end.width - end.height);
    const obstacles = logs.includes(to) ? new Map(boxes).set(to, { ...end, x, width: end.height }) : boxes;
    const route = freeRoute({ a: from, b: to, words: 0, hasPointer: false }, obstacles, layout.frame);
    return route && trackOf(route, from, 2 * lane).points;
  }
  const isStacked = !logs.includes(from) && !logs.includes(to) && hasFreeGap(layout, start, end);
  if (isStacked || (!layout.isDense && areNeighbours(layout, way))) {
    const x =
      (isStacked || column === undefined ? centreOf(start).x : columnX(layout, column + 0.5)) + lane * LANE.between;
    return [
      { x, y: start.y + start.height },
      { x, y: end.y },
    ];
  }
  const sideOf = (box: Box) => (centreOf(box).x < centreOf(block).x - 0.5 ? -1 : 1);
  const side = sideOf(start);
  const endSide = logs.includes(to) ? side : sideOf(end);
  const gutter = (at: number) =>
    centreOf(block).x + at * (block.width / 2 + GUTTER_MIDDLE - lane * LANE.gutter * Math.sign(end.y - start.y));
  const facing = (id: ProcessId, at: number) => (layout.isPortrait || logs.includes(id) ? at : -at);
  if (!layout.isPortrait && !isOfOneKind) {
    const slope = clamp((centreOf(end).y - centreOf(start).y) / 6, -start.height / 4, start.height / 4);
    return [edgeOf(start, -side, lane * LANE.across + slope), edgeOf(end, side, lane * LANE.across)];
  }
  const first = edgeOf(start, facing(from, side), lane * LANE.across);
  const last = edgeOf(end, facing(to, endSide), -lane * LANE.across);
  const below = side === endSide ? [] : [side, endSide].map((at) => ({ x: gutter(at), y: block.y + block.height + 6 }));
  return [first, { ...first, x: gutter(side) }, ...below, { ...last, x: gutter(endSide) }, last];
}

/** Whether one card stands right above the other, with room for an arrow and its label between them. */
function hasFreeGap({ boxes, isPortrait }: LogsLayout, upper: Box, lower: Box): boolean {
  const isBlocked = [...boxes.values()].some(({ x, y }) => x === upper.x && y > upper.y && y < lower.y);
  return !isPortrait && !isBlocked && upper.x === lower.x && lower.y - upper.y - upper.height >= SHORTEST_ARROW;
}

function edgeOf(box: Box, side: number, down: number): Point {
  const { x, y } = centreOf(box);
  return { x: x + (side * box.width) / 2, y: y + clamp(down, 3 - box.height / 2, box.height / 2 - 3) };
}
