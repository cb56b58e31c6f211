/**
 * Draws a partition as a wall: straight lines if possible, otherwise a box around one side. If neither fits, the sides
 * get tints and letters instead (`with-tags.ts`).
 */

import { pairs, range } from 'd3';
import * as strings from '#strings/scene.ts';
import { sinCos } from '../../../core/base/elementary.ts';
import {
  asideOf,
  type Box,
  between,
  boundsOf,
  boxAt,
  centreOf,
  cutTo,
  distance,
  distanceToBox,
  lengthOf,
  overlaps,
  type Point,
  padded,
} from '../../../core/base/geometry.ts';
import { keptIn, memoize } from '../../../core/base/memoize.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { isCut } from '../../../core/sim/define/obstacles.ts';
import { path, pathThrough, rect, type Shape } from '../../shapes.ts';
import type { Segment } from '../../track.ts';
import { isInForce, walledAt } from '../input/partitions.ts';
import { isPartitionTold, type SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';
import type { Board } from './arrow.ts';
import { drawFaultLabel, faultLabelSize } from './fault-label.ts';
import { claimPlace, type Occupied } from './labels.ts';

export interface WallBoard extends Pick<Board, 'boxes' | 'circle'> {
  /** The pairs of processes that exchange messages. */
  readonly routes: Pairs;
  /** In a crowd, `parts` holds the box of the disc and the box of its text block. */
  readonly cards: ReadonlyMap<ProcessId, { readonly reserved: Box; readonly parts?: readonly Box[] }>;
  /** The wall stays in this box. */
  readonly frame: Box;
}

type Pairs = ReadonlyMap<string, { readonly a: ProcessId; readonly b: ProcessId }>;

interface Wall {
  /** The lines at which messages end. */
  readonly lines: readonly Segment[];
  /** The part that is drawn. */
  readonly pieces: readonly Segment[];
  /** Sorted with the farthest from the centre first, because a label there is least in the way. */
  readonly points: readonly Point[];
  readonly ungrouped: readonly ProcessId[];
}

/** The length of each piece of a wall. Pieces that would cover a process are not drawn. */
const STEP = 7;
/** How far beyond the cards a wall goes. */
const OVERHANG = 26;
/** The padding between a side's cards and the box that encloses them. */
const ENCLOSURE_PADDING = 14;
/** The minimum gap between the sides for a straight wall, and the number of directions to try. */
const STRAIGHT = { gap: 8, directions: 48 };
/** A wall is a hatched band, because a plain line in this colour is a lost message. */
export const WALL = { stroke: 'fault', strokeWidth: 10 } as const;
const HATCH = { stroke: 'fault', strokeWidth: 1.8, along: 2.5, across: 4 } as const;
const RING = { stroke: 'fault', strokeWidth: 2.6 } as const;
/** A fault is drawn strongly while the current sentence is about it, and more faintly afterwards. */
const OPACITY = { told: { band: 0.22, line: 1 }, old: { band: 0.11, line: 0.5 } } as const;

const wallsOf = memoize((_: WallBoard['cards']) => new Map<string, Wall | undefined>());

interface DrawnWalls extends Pick<Picture, 'ground' | 'sides' | 'between'> {
  /** Draws the wall's label. Call it after the labels of the focus arrows have been placed. */
  drawLabels(): readonly Shape[];
}

export function drawWalls(input: SceneInput, board: WallBoard, occupied: Occupied): DrawnWalls {
  const { run, world } = input;
  const ground = drawRings(input, board.boxes, board.frame);
  const { groups } = walledAt(run.scenario.faults, world.at);
  if (groups.length === 0) return { ground, drawLabels: () => [] };
  const wall = wallOf(groups, board);
  if (wall === undefined) return { ground, sides: groups, drawLabels: () => [] };
  // The wall has gaps at text blocks and at ungrouped processes, which can reach both sides.
  const isOpen = (point: Point) => occupied.cards.every((box) => distanceToBox(point, box) > 2);
  const pieces = wall.pieces.filter((ends) => ends.every(isOpen));
  occupied.walls.push(...wall.lines);
  const reachesAll = (id: ProcessId) => groups.every((side) => side.some((other) => !isCut(world, id, other)));
  return {
    ground: [...ground, ...drawWall(pieces, board.frame, isPartitionTold(input))],
    between: wall.ungrouped.filter(reachesAll),
    drawLabels: () => drawWallName(input, wall.points, occupied),
  };
}

/** A ring around each process that is cut off from everybody. */
function drawRings({ run, world, about }: SceneInput, boxes: WallBoard['boxes'], frame: Box): readonly Shape[] {
  return run.scenario.faults.flatMap((fault) => {
    const box = fault.kind === 'isolate' && isInForce(fault, world.at) ? boxes.get(fault.process) : undefined;
    const isTold = about.faults.some((one) => one.fault === fault && one.phase === 'begins');
    const paint = { ...RING, opacity: OPACITY[isTold ? 'told' : 'old'].line };
    return box ? rect(cutTo(padded(frame, -RING.strokeWidth), padded(box, 5)), 13, paint) : [];
  });
}

/**
 * Draws the label at the first point that has space. It is filled while the current sentence is about the partition.
 */
function drawWallName(input: SceneInput, points: readonly Point[], occupied: Occupied): readonly Shape[] {
  const places = points.map((point) => boxAt(point, faultLabelSize(strings.partition)));
  return drawFaultLabel(
    strings.partition,
    claimPlace(places, occupied, { mayCoverLines: true }),
    isPartitionTold(input),
  );
}

function drawWall(pieces: readonly Segment[], frame: Box, isTold: boolean): readonly Shape[] {
  const { band, line } = OPACITY[isTold ? 'told' : 'old'];
  const hatches = pieces.flatMap(hatchesOn).filter((ends) => ends.every((end) => distanceToBox(end, frame) === 0));
  return [
    path(pieces.map(pathThrough).join(''), { ...WALL, opacity: band }),
    path(hatches.map(pathThrough).join(''), { stroke: HATCH.stroke, strokeWidth: HATCH.strokeWidth, opacity: line }),
  ];
}

function hatchesOn([start, end]: Segment): readonly Segment[] {
  const length = distance(start, end);
  const count = Math.round(length / STEP);
  const aside = asideOf(start, end, HATCH.across);
  return range(count).map((index) => {
    const tip = (sign: number) => {
      const { x, y } = between(start, end, (index + 0.5) / count + (sign * HATCH.along) / length);
      return { x: x + sign * aside.x, y: y + sign * aside.y };
    };
    return [tip(-1), tip(1)];
  });
}

function wallOf(groups: Tiers, board: WallBoard): Wall | undefined {
  const { cards, routes } = board;
  const find = () =>
    straightWall(withUngrouped(groups, routes), board) ?? straightWall(groups, board) ?? enclosure(groups, board);
  return keptIn(wallsOf(cards), groups.join('/'), find);
}

/** Adds an ungrouped process to a group if all its links lead to that group. */
function withUngrouped(groups: Tiers, routes: Pairs): Tiers {
  const links = [...routes.values()].flatMap(({ a, b }) => [[a, b] as const, [b, a] as const]);
  const unnamed = [...new Set(links.map(([id]) => id))].filter((id) => !groups.flat().includes(id));
  const talksOnlyTo = (id: ProcessId, group: readonly ProcessId[]) =>
    links.every(([a, b]) => a !== id || group.includes(b));
  return groups.map((group) => [...group, ...unnamed.filter((id) => talksOnlyTo(id, group))]);
}

function straightWall(groups: Tiers, { cards, circle, frame }: WallBoard): Wall | undefined {
  const boxesOf = (ids: readonly ProcessId[], parts = Infinity) => [
    ...ids.flatMap((id) => cards.get(id)?.parts?.slice(0, parts) ?? cards.get(id)?.reserved ?? []),
    // On a hash ring, links run between dots, so the wall separates the dots too.
    ...ids.flatMap((id) => circle?.dots.get(id) ?? []).map((dot) => ({ ...dot, width: 0, height: 0 })),
  ];
  const sides = groups.filter((ids) => boxesOf(ids).length > 0);
  const area = padded(boundsOf(boxesOf([...cards.keys()])), OVERHANG);
  const lines =
    separatingLines(
      sides.map((ids) => boxesOf(ids)),
      area,
    ) ??
    separatingLines(
      sides.map((ids) => boxesOf(ids, 1)),
      area,
    );
  if (!lines?.length) return undefined;
  const isInView = (point: Point) => [area, frame].every((box) => distanceToBox(point, box) === 0);
  const pieces = lines.flatMap((ends) =>
    pairs(
      range(0, 1, STEP / distance(...ends))
        .map((share) => between(...ends, share))
        .filter(isInView),
    ),
  );
  const middle = centreOf(area);
  return {
    lines,
    pieces,
    points: pieces.map(([start]) => start).sort((a, b) => distance(b, middle) - distance(a, middle)),
    ungrouped: [...cards.keys()].filter((id) => !groups.flat().includes(id)),
  };
}

/**
 * A box around one of two sides, the smaller if possible, that touches no other process. Not used on a hash ring, where
 * links run between dots instead of cards.
 */
function enclosure(groups: Tiers, { cards, circle, frame }: WallBoard): Wall | undefined {
  const sides = groups.map((ids) => ids.filter((id) => cards.has(id))).filter((ids) => ids.length > 0);
  if (sides.length !== 2 || circle !== undefined) return undefined;
  const boxesOf = (id: ProcessId) => cards.get(id)?.parts ?? cards.get(id)?.reserved ?? [];
  const box = sides
    .toSorted((a, b) => a.length - b.length)
    .map((ids) => ({
      ids,
      around: cutTo(padded(frame, -HATCH.across), padded(boundsOf(ids.flatMap(boxesOf)), ENCLOSURE_PADDING)),
    }))
    .find(({ ids, around }) =>
      [...cards.keys()]
        .filter((id) => !ids.includes(id))
        .flatMap(boxesOf)
        .every((other) => !overlaps(other, padded(around, 3))),
    )?.around;
  if (box === undefined) return undefined;
  return {
    lines: sidesOfBox(box),
    pieces: sidesOfBox(box),
    // Place the label slightly outside the wall, because it is taller than the gap between the wall and the cards.
    points: sidesOfBox(padded(box, 3)).flatMap((ends) => [0.2, 0.5, 0.8].map((share) => between(...ends, share))),
    ungrouped: [...cards.keys()].filter((id) => !groups.flat().includes(id)),
  };
}

function sidesOfBox({ x, y, width, height }: Box): readonly Segment[] {
  const start = { x, y: y + height };
  return pairs([start, { x: x + width, y: y + height }, { x: x + width, y }, { x, y }, start]);
}

/** Separates the sides from the rest one at a time. Each later line is clipped where it meets an earlier one. */
function separatingLines(sides: readonly (readonly Box[])[], area: Box): readonly Segment[] | undefined {
  if (sides.length < 2) return [];
  for (const own of sides) {
    const rest = sides.filter((side) => side !== own);
    const line = separatingLine(own, rest.flat(), area);
    const later = line && separatingLines(rest, area);
    if (line && later) return [line, ...later.flatMap((one) => clippedAtLine(one, line, centreOf(boundsOf(own))))];
  }
  return undefined;
}

/** Clips a segment at the line through `a` and `b`, and keeps the part on the side opposite `away`. */
function clippedAtLine([start, end]: Segment, [a, b]: Segment, away: Point): readonly Segment[] {
  const sideOf = ({ x, y }: Point) => (x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x);
  const [first = 0, last = 0] = [start, end].map((point) => sideOf(point) * Math.sign(sideOf(away)));
  if (first > 0 === last > 0) return first > 0 ? [] : [[start, end]];
  return [[between(start, end, first / (first - last)), first > 0 ? end : start]];
}

/** The straight line across the area that separates two sides most widely, if there is one. */
function separatingLine(own: readonly Box[], others: readonly Box[], area: Box): Segment | undefined {
  const middle = centreOf(area);
  const half = lengthOf(area.width, area.height);
  const lines = range(STRAIGHT.directions).map((index) => {
    const [sin, cos] = sinCos(index / STRAIGHT.directions);
    const along = ({ x, y }: Point) => (x - middle.x) * sin + (y - middle.y) * cos;
    const reach = ({ width, height }: Box) => (width * Math.abs(sin) + height * Math.abs(cos)) / 2;
    const near = Math.max(...own.map((box) => along(centreOf(box)) + reach(box)));
    const far = Math.min(...others.map((box) => along(centreOf(box)) - reach(box)));
    const offset = (near + far) / 2;
    const end = (by: number) => ({ x: middle.x + offset * sin + by * cos, y: middle.y + offset * cos - by * sin });
    return { gap: far - near, ends: [end(-half), end(half)] as const };
  });
  return lines.filter(({ gap }) => gap >= STRAIGHT.gap).sort((a, b) => b.gap - a.gap)[0]?.ends;
}
