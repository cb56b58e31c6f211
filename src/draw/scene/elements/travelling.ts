/**
 * Draws messages in flight. Each is a dot or a labelled pill that moves along an arrow, avoiding cards and other pills.
 */

import { type Box, boundsOf, boxAt, distanceToBox, type Point, type Size } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { circle, line, type Shape } from '../../shapes.ts';
import { passesThrough, pointOn, type Track, trackThrough, upTo, upToWall } from '../../track.ts';
import { inSteps, progressAt } from '../input/flights.ts';
import type { Message } from '../input/messages.ts';
import { otherMessages, type SceneInput } from '../input/scene-input.ts';
import { drawArrow, drawPill, headRoom, pillSize } from './arrow.ts';
import { isClear, type Occupied } from './labels.ts';

export interface Trajectory {
  readonly message: Message;
  /** A small grey dot without an arrow. */
  readonly isFaint?: boolean;
  /** The message's lane, or a line parallel to it. */
  readonly track: Track;
  /** The part of the track that it travels, as fractions of the length. */
  readonly stretch: Stretch;
  /** Undefined if the message is drawn as a dot. */
  readonly pill: Size | undefined;
}

export interface DrawnFlight extends Trajectory {
  /** The track as a faint line. `arrowAt` draws the part already travelled. */
  readonly arrow: readonly Shape[];
  /** Centred on the origin; translate them by `positionOf`. */
  readonly shapes: readonly Shape[];
}

type Stretch = readonly [from: number, to: number];

const ORIGIN = { x: 0, y: 0 };
export const DOT = { width: 12, height: 12 };
const ROUTINE_DOT = { radius: 3.5, paint: { fill: 'muted', opacity: 0.45 } } as const;
const ARROW_WIDTH = 1.4;
/** Simultaneous messages beyond this number are drawn as dots. */
const MAX_PILLS = 16;
/** The gap between a pill and a card, which keeps the arrowhead visible. */
const CARD_MARGIN = 9;
const SAMPLES = Array.from({ length: 25 }, (_, index) => index / 24);
/** From the middle of the lane outwards. */
const HELD_PLACES = SAMPLES.toSorted((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5));
const FEW_SAMPLES = SAMPLES.filter((_, index) => index % 4 === 0);
/** Subranges of the unobstructed range to try for a pill, longest first. */
const PARTS: readonly Stretch[] = [
  [0, 1],
  [0.3, 1],
  [0, 0.7],
  [0.55, 1],
  [0, 0.45],
  [0.35, 0.65],
  [0.8, 1],
  [0, 0.2],
  [1, 1],
  [0, 0],
];

export function positionOf({ message, track, stretch }: Trajectory, at: TrueTime, reducedMotion = false): Point {
  return pointOn(track, within(stretch, inSteps(progressAt(message, at), reducedMotion)));
}

/** The arrow from the sender to just ahead of the pill. Only the shapes' path data changes over time. */
export function arrowAt(flight: DrawnFlight, at: TrueTime, reducedMotion = false): readonly Shape[] {
  const { message, track, stretch, pill = DOT } = flight;
  if (flight.isFaint || track.length === 0) return [];
  let reached = track.length * within(stretch, inSteps(progressAt(message, at), reducedMotion));
  // On a diagonal path the arrowhead needs more space to clear the pill.
  const body = boxAt(pointOn(track, reached / track.length), { ...pill, height: pill.height + 10 });
  while (reached < track.length && distanceToBox(pointOn(track, reached / track.length), body) === 0) reached += 1;
  return drawArrow(upTo(track, (reached + headRoom(ARROW_WIDTH)) / track.length), 'epoch-0', {
    strokeWidth: ARROW_WIDTH,
    dash: message.isReply ? '6 5' : undefined,
  });
}

function within([from, to]: Stretch, share: number): number {
  return from + (to - from) * share;
}

/**
 * Draws the messages outside the focus as faint dots. Waiting ones are labelled pills, and so are all while the run is
 * paused between two moments. `wayOf` returns a path from edge to edge.
 */
export function drawFlights(
  input: SceneInput,
  wayOf: (message: Message) => readonly Point[] | undefined,
  occupied: Occupied,
): readonly DrawnFlight[] {
  const allHaveWords = input.upcoming === undefined && input.moment?.at !== input.world.at;
  const tracks = new Map<Message, Track>();
  for (const message of otherMessages(input).toSorted((a, b) => a.send - b.send)) {
    const points = wayOf(message);
    if (points === undefined) continue;
    const { blockedAt } = message;
    const toWall = blockedAt !== undefined && upToWall(points, occupied.walls);
    if (toWall) tracks.set({ ...message, arrivesAt: blockedAt }, trackThrough(toWall));
    else tracks.set(message, trackThrough(points));
  }
  const trajectories: Trajectory[] = [];
  for (const [message, track] of tracks) {
    const isFaint = message.isRoutine || (message.waitsAt === undefined && !allHaveWords);
    const dot: Trajectory = { message, isFaint, track, stretch: [0, 1], pill: undefined };
    if (isFaint) {
      trajectories.push(dot);
      continue;
    }
    const others = trajectories.filter(
      ({ message: other }) => !other.isRoutine && (other.arrivesAt > message.sentAt || other.waitsAt !== undefined),
    );
    const siblings = [...tracks].flatMap(([other, line]) =>
      other !== message && other.sentAt === message.sentAt && line ? [line] : [],
    );
    const pills = others.filter(({ pill }) => pill !== undefined);
    if (pills.length >= MAX_PILLS) trajectories.push(dot);
    else if (message.waitsAt === 'link') trajectories.push(placeHeld(dot, others, siblings, occupied));
    else trajectories.push(placePill(dot, others, siblings, occupied) ?? placeDot(dot, pills));
  }
  // Dots pass under pills.
  return trajectories
    .filter(({ message }) => message.fate === 'under way')
    .sort((a, b) => Number(a.pill !== undefined) - Number(b.pill !== undefined))
    .map((trajectory) => drawFlight(trajectory, occupied));
}

/** Finds a path for a pill on its lane, or else beside it. The pill covers a dot only as a last resort. */
function placePill(
  dot: Trajectory,
  others: readonly Trajectory[],
  siblings: readonly Track[],
  occupied: Occupied,
): Trajectory | undefined {
  const pill = pillSize(dot.message.words);
  const pills = others.filter((other) => other.pill !== undefined);
  const coversNone = (trajectory: Trajectory) =>
    !sweptBy(trajectory).some((box) => siblings.some(({ points }) => passesThrough(points, box)));
  // Beside its lane, a way that ends at a slanting wall would cross it.
  const beside = dot.message.blockedAt === undefined ? parallelTracks(dot.track, pill) : [];
  for (const track of [dot.track, ...beside]) {
    const stretch = freeStretch(track, pill, occupied, CARD_MARGIN) ?? freeStretch(track, pill, occupied, 1);
    if (stretch === undefined) continue;
    const trajectories = partsOf({ ...dot, track, pill, stretch });
    const found =
      trajectories.slice(0, 6).find((trajectory) => isApart(trajectory, others) && coversNone(trajectory)) ??
      trajectories.find((trajectory) => isApart(trajectory, others)) ??
      trajectories.find((trajectory) => isApart(trajectory, pills));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** A held message is a button, so it takes any free place on its lane, if need be with fewer words or as a dot. */
function placeHeld(
  dot: Trajectory,
  others: readonly Trajectory[],
  siblings: readonly Track[],
  occupied: Occupied,
): Trajectory {
  const { words, shortWords = words } = dot.message;
  const anywhere = (one: Trajectory) =>
    HELD_PLACES.map((share): Trajectory => ({ ...one, stretch: [share, share] })).find(
      (placed) => isApart(placed, others) && isClear(boxAt(positionOf(placed, 0), placed.pill ?? DOT), occupied, 1),
    );
  for (const text of new Set([words, shortWords])) {
    const worded = { ...dot, message: { ...dot.message, words: text } };
    const usual = placePill(worded, others, siblings, occupied);
    const found = usual && isApart(usual, others) ? usual : anywhere({ ...worded, pill: pillSize(text) });
    if (found !== undefined) return found;
  }
  return anywhere(dot) ?? placeDot(dot, others);
}

/** Finds a path for a dot that avoids pills. It never starts near the receiver, where it would look delivered. */
function placeDot(dot: Trajectory, pills: readonly Trajectory[]): Trajectory {
  return partsOf(dot).find((trajectory) => trajectory.stretch[0] < 0.5 && isApart(trajectory, pills)) ?? dot;
}

/** Parallel tracks on both sides of a straight track, offset by about half a pill. */
function parallelTracks({ points, length }: Track, { width, height }: Size): readonly Track[] {
  const [start, end] = points;
  if (start === undefined || end === undefined || points.length > 2) return [];
  const isLevel = Math.abs(end.x - start.x) > Math.abs(end.y - start.y);
  const by = isLevel ? { x: 0, y: height / 2 + 2 } : { x: (width - height) / 2, y: 0 };
  return [1, -1].map((side) => ({
    points: points.map(({ x, y }) => ({ x: x + side * by.x, y: y + side * by.y })),
    length,
  }));
}

function partsOf(trajectory: Trajectory): readonly Trajectory[] {
  return PARTS.map(([from, to]) => ({
    ...trajectory,
    stretch: [within(trajectory.stretch, from), within(trajectory.stretch, to)],
  }));
}

function isApart(trajectory: Trajectory, others: readonly Trajectory[]): boolean {
  return !others.some((other) => collide(trajectory, other));
}

/** The longest range of the track on which a pill of this size overlaps nothing. */
function freeStretch(track: Track, size: Size, occupied: Occupied, margin: number): Stretch | undefined {
  let best: Stretch | undefined;
  let start: number | undefined;
  for (const share of SAMPLES) {
    start = isClear(boxAt(pointOn(track, share), size), occupied, margin) ? (start ?? share) : undefined;
    if (start !== undefined && (best === undefined || share - start > best[1] - best[0])) best = [start, share];
  }
  return best;
}

/** Two pills collide if their relative position passes through a box of their combined size. */
function collide(a: Trajectory, b: Trajectory): boolean {
  const from = Math.max(a.message.sentAt, b.message.sentAt);
  // A waiting message stays in place for as long as the other one travels.
  const ends = [a, b].flatMap(({ message }) => (message.waitsAt === undefined ? [message.arrivesAt] : []));
  const to = ends.length === 0 ? from : Math.min(...ends);
  const first = a.pill ?? DOT;
  const second = b.pill ?? DOT;
  const isStraight = a.track.points.length === 2 && b.track.points.length === 2;
  const way = (isStraight ? [0, 1] : FEW_SAMPLES).map((share) => {
    const at = within([from, to], share);
    const one = positionOf(a, at);
    const other = positionOf(b, at);
    return { x: one.x - other.x, y: one.y - other.y };
  });
  return passesThrough(
    way,
    boxAt(ORIGIN, { width: first.width + second.width + 2, height: first.height + second.height + 2 }),
  );
}

/** The bounding boxes of the pill's movement between consecutive samples. */
function sweptBy({ track, stretch, pill = { width: 0, height: 0 } }: Trajectory): readonly Box[] {
  const boxes = FEW_SAMPLES.map((share) => boxAt(pointOn(track, within(stretch, share)), pill));
  return boxes.slice(1).map((box, index) => boundsOf([box, boxes[index] ?? box]));
}

function drawFlight(trajectory: Trajectory, occupied: Occupied): DrawnFlight {
  const { words, isReply, waitsAt } = trajectory.message;
  const hue = waitsAt === 'link' ? trajectory.message.hue : 'epoch-0';
  if (trajectory.isFaint) {
    const shapes = [circle(ORIGIN, ROUTINE_DOT.radius, ROUTINE_DOT.paint)];
    return { ...trajectory, arrow: [], shapes };
  }
  const { points } = trajectory.track;
  occupied.arrows.push(points);
  if (trajectory.pill !== undefined) occupied.swept.push(...sweptBy(trajectory));
  return {
    ...trajectory,
    arrow: [line(points, { stroke: hue, strokeWidth: 1.2, opacity: 0.3 })],
    shapes:
      trajectory.pill === undefined
        ? [circle(ORIGIN, 5.5, { fill: isReply ? 'surface' : hue, stroke: hue, strokeWidth: 2 })]
        : drawPill(words, ORIGIN, hue, isReply || waitsAt !== 'link'),
  };
}
