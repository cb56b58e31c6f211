/** A partition as a wall: a straight line, or else the line that is equally far from the cards on both of its sides. */

import * as strings from '#strings/scene.ts';
import { sinCos } from '../../../core/base/elementary.ts';
import {
  type Box,
  between,
  boundsOf,
  boxAt,
  centreOf,
  cross,
  distance,
  distanceToBox,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import { isCut } from '../../../core/sim/define/obstacles.ts';
import type { Tiers } from '../../../core/sim/protocol/scene.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { withNames } from '../../../story/names.ts';
import { path, pathThrough, rect, type Shape } from '../../shapes.ts';
import type { Segment } from '../../track.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { cutsLinks, isInForce, walledAt } from '../partitions.ts';
import type { Still } from '../still.ts';
import { type Board, drawPill, pillSize } from './arrow.ts';
import { isClear, isFree, type Occupied } from './labels.ts';

export interface WallBoard extends Pick<Board, 'boxes' | 'routes' | 'circle'> {
  /** `parts`: the boxes of a process that fills little of its reserved one. */
  readonly cards: ReadonlyMap<ProcessId, { readonly reserved: Box; readonly parts?: readonly Box[] }>;
  /** The wall ends above this y. */
  readonly bottom?: number;
}

interface Wall {
  readonly path: string;
  /** The whole line, without the gaps that `path` leaves at cards. */
  readonly segments: readonly Segment[];
  /** Sorted with the farthest from the centre first, because a label there is least in the way. */
  readonly points: readonly Point[];
  readonly ungrouped: readonly ProcessId[];
  /** The processes that the wall seems to separate from the first of their own side. */
  readonly islands: readonly (readonly [process: ProcessId, first: ProcessId])[];
}

/** The cell size of the grid on which the wall is traced. */
const STEP = 7;
/** How far beyond the cards a wall goes. */
const OVERHANG = 26;
/** A straight wall needs this much space between the sides, and is tried in so many directions. */
const STRAIGHT = { gap: 18, directions: 48 };
const TAG_GAP = 3;
export const WALL = { stroke: 'fault', strokeWidth: 3.2 } as const;

const wallCache = new WeakMap<WallBoard['cards'], Map<string, Wall>>();

export function drawWalls({ run, world, content, moment }: Still, board: WallBoard, occupied: Occupied) {
  const cuts = run.scenario.faults.filter((one) => cutsLinks(one) && isInForce(one, world.at));
  const ground = cuts.flatMap((fault): readonly Shape[] => {
    const box = fault.kind === 'isolate' ? board.boxes.get(fault.process) : undefined;
    return box ? [rect(padded(box, 5), 13, { stroke: 'fault', strokeWidth: 2 })] : [];
  });
  const { groups } = walledAt(cuts, world.at);
  if (groups.length === 0) return { ground, drawLabels: () => [] };
  const wall = wallOf(groups, board);
  ground.push(...drawWall(wall.path));
  occupied.walls.push(...wall.segments);
  const pill = (words: string, places: readonly Box[], isHollow: boolean) => {
    const place = places.find((one) => isFree(one, occupied)) ?? places.find((one) => isClear(one, occupied));
    if (place === undefined) return [];
    occupied.labels.push(place);
    return drawPill(words, centreOf(place), 'fault', isHollow);
  };
  const tag = (id: ProcessId, words: string) => {
    const reserved = board.cards.get(id)?.reserved;
    // A process may be left out of the picture, and a disc is followed by the lines of its plate.
    const parts = occupied.cards.filter((box) => reserved && distanceToBox(centreOf(box), reserved) === 0);
    const places = parts.flatMap((box) => placesAround(box, pillSize(words)));
    const offWall = places.filter((box) => wall.points.every((point) => distanceToBox(point, box) > 3));
    return pill(words, [...offWall, ...places], true);
  };
  const isTold = moment?.faults?.some((index) => run.scenario.faults[index]?.kind === 'partition');
  const reachesAll = (id: ProcessId) => groups.every((side) => side.some((other) => !isCut(world, id, other)));
  return {
    ground,
    /** The wall's name, and tags that correct what a card's place suggests. Call it after the focus has its labels. */
    drawLabels: () => [
      ...pill(
        strings.partition,
        wall.points.map((point) => boxAt(point, pillSize(strings.partition))),
        !isTold,
      ),
      ...wall.ungrouped.filter(reachesAll).flatMap((id) => tag(id, strings.reachesAllSides)),
      ...wall.islands.flatMap(([id, first]) => tag(id, withNames(content.named, strings.withSide(first)))),
    ],
  };
}

function placesAround(box: Box, size: Size): readonly Box[] {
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

export function drawWall(data: string): readonly Shape[] {
  return [path(data, { stroke: 'fault-soft', strokeWidth: 9 }), path(data, WALL)];
}

function wallOf(groups: Tiers, board: WallBoard): Wall {
  const { cards, routes } = board;
  const known = wallCache.get(cards) ?? new Map<string, Wall>();
  wallCache.set(cards, known);
  const key = groups.join('/');
  const wall = known.get(key) ?? trace(withUngrouped(groups, routes), board);
  known.set(key, wall);
  return wall;
}

/** Adds an ungrouped process to a group if all its links lead to that group. */
function withUngrouped(groups: Tiers, routes: Arrangement['routes']): Tiers {
  const links = [...routes.values()].flatMap(({ a, b }) => [[a, b] as const, [b, a] as const]);
  const unnamed = [...new Set(links.map(([id]) => id))].filter((id) => !groups.flat().includes(id));
  const talksOnlyTo = (id: ProcessId, group: readonly ProcessId[]) =>
    links.every(([a, b]) => a !== id || group.includes(b));
  return groups.map((group) => [...group, ...unnamed.filter((id) => talksOnlyTo(id, group))]);
}

/** Traces the wall. It has a gap at the card of an ungrouped process, which can reach both sides. */
function trace(groups: Tiers, { cards, circle, bottom = Infinity }: WallBoard): Wall {
  // On a hash ring, links run between dots, so the wall separates the dots too.
  const boxesOf = (ids: readonly ProcessId[]) => [
    ...ids.flatMap((id) => cards.get(id)?.parts ?? cards.get(id)?.reserved ?? []),
    ...ids.flatMap((id) => circle?.dots.get(id) ?? []).map((dot) => ({ ...dot, width: 0, height: 0 })),
  ];
  const all = boxesOf([...cards.keys()]);
  const area = padded(boundsOf(all), OVERHANG);
  const nearest = (point: Point, boxes: readonly Box[]) =>
    boxes.reduce((least, box) => Math.min(least, distanceToBox(point, box)), 1e6);
  const segments = groups.slice(0, -1).flatMap((group) => {
    const own = boxesOf(group);
    const others = boxesOf(groups.filter((other) => other !== group).flat());
    const straight = groups.length === 2 ? straightField(own, others) : undefined;
    return contour(area, straight ?? ((point) => nearest(point, own) - nearest(point, others)));
  });
  const ungrouped = [...cards.keys()].filter((id) => !groups.flat().includes(id));
  const gaps = boxesOf(ungrouped);
  const isStub = (point: Point) =>
    nearest(point, gaps) < 2 * OVERHANG && nearest(point, [padded(area, -2 * OVERHANG)]) > 0;
  const clear = segments.filter(([start]) => nearest(start, all) > 3 && start.y < bottom - STEP && !isStub(start));
  const middle = centreOf(area);
  const points = clear.map(([start]) => start).sort((a, b) => distance(b, middle) - distance(a, middle));
  const islands = groups.flatMap((side) => islandsOf(side, cards, segments));
  return {
    path: clear.map(pathThrough).join(''),
    segments,
    points,
    ungrouped: clear.length > 0 ? ungrouped : [],
    islands,
  };
}

/** The signed distance from the straight line that separates two sides most widely, if there is one. */
function straightField(own: readonly Box[], others: readonly Box[]): ((point: Point) => number) | undefined {
  if (own.length === 0 || others.length === 0) return undefined;
  const lines = Array.from({ length: STRAIGHT.directions }, (_, index) => {
    const [sin, cos] = sinCos(index / STRAIGHT.directions);
    const along = ({ x, y }: Point) => x * sin + y * cos;
    const reach = ({ width, height }: Box) => (width * Math.abs(sin) + height * Math.abs(cos)) / 2;
    const near = Math.max(...own.map((box) => along(centreOf(box)) + reach(box)));
    const far = Math.min(...others.map((box) => along(centreOf(box)) - reach(box)));
    return { gap: far - near, field: (point: Point) => along(point) - (near + far) / 2 };
  });
  return lines.filter(({ gap }) => gap >= STRAIGHT.gap).sort((a, b) => b.gap - a.gap)[0]?.field;
}

function islandsOf(side: readonly ProcessId[], cards: WallBoard['cards'], wall: readonly Segment[]): Wall['islands'] {
  const members = [...cards].flatMap(([id, { reserved }]) =>
    side.includes(id) ? [{ id, ...centreOf(reserved) }] : [],
  );
  const [first] = members;
  if (first === undefined) return [];
  const joined = new Set([first]);
  for (const one of joined)
    for (const other of members)
      if (!joined.has(other) && !wall.some(([start, end]) => cross(start, end, one, other))) joined.add(other);
  return members.filter((one) => !joined.has(one)).map(({ id }) => [id, first.id]);
}

/** The zero contour of `field`, by marching squares. */
function contour(area: Box, field: (point: Point) => number): readonly Segment[] {
  const lineAt = (y: number) =>
    Array.from({ length: Math.ceil(area.width / STEP) + 1 }, (_, index) => {
      const point = { x: area.x + index * STEP, y };
      return { ...point, value: field(point) };
    });
  const segments: Segment[] = [];
  let above = lineAt(area.y);
  for (let y = area.y + STEP; y < area.y + area.height + STEP; y += STEP) {
    const below = lineAt(y);
    for (let index = 1; index < below.length; index += 1) {
      const corners = [above[index - 1], above[index], below[index], below[index - 1]];
      const [start, end] = corners.flatMap((a, place) => {
        const b = corners[(place + 1) % 4];
        return a && b && a.value < 0 !== b.value < 0 ? [between(a, b, a.value / (a.value - b.value))] : [];
      });
      if (start !== undefined && end !== undefined) segments.push([start, end]);
    }
    above = below;
  }
  return segments;
}
