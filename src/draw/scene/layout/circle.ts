/** Lays out a hash ring: processes are dots on a circle, their cards are on two sides of it, and messages cross it. */

import { present } from '../../../core/base/assert.ts';
import { sinCos } from '../../../core/base/elementary.ts';
import { asideOf, type Box, between, distance, type Point, type Size } from '../../../core/base/geometry.ts';
import { own } from '../../../core/base/own.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Circle } from '../../../core/scene/scene.ts';
import { distanceToTrack, trackThrough } from '../../track.ts';
import type { PairNeeds, SpaceNeeds } from '../needs/space-needs.ts';
import {
  DOT_RADIUS,
  GROUP_LABEL,
  groupPadding,
  LANE,
  type PlacedCard,
  type Placement,
  type Route,
} from './arrangement.ts';
import type { CardSize } from './card-size.ts';
import { wholeSize } from './extent.ts';
import { spread } from './spread.ts';
import { transposed } from './tiers.ts';

export const RADII = [160, 135, 112];
/** Card positions. `columns`: left and right. `arch`: the same, with dotless cards on top. `rows`: above and below. */
export const CIRCLE_VARIANTS = ['columns', 'arch', 'rows'] as const;
/** The margin around a circle whose points have labels. */
const LABEL_MARGIN = { across: 46, along: 28 };
const CENTRE = { x: 0, y: 0 };

type Places = ReadonlyMap<ProcessId, Point>;

interface Plan {
  readonly variant: (typeof CIRCLE_VARIANTS)[number];
  readonly radius: number;
}

export function pointOnCircle({ x, y, radius }: Point & { readonly radius: number }, turns: number): Point {
  const [sin, cos] = sinCos(turns);
  return { x: x + radius * sin, y: y - radius * cos };
}

/** The positions of a process, in turns. It has none if it is not on the circle. */
export function turnsOf({ circle, size }: Circle, id: ProcessId): readonly number[] {
  return [own(circle, id) ?? []].flat().map((at) => at / size);
}

/** The first position of each process that is on the circle. */
export function dotsOf(layout: Circle, ids: readonly ProcessId[], radius: number): Places {
  const dots = new Map<ProcessId, Point>();
  for (const id of ids) {
    const [turns] = turnsOf(layout, id);
    if (turns !== undefined) dots.set(id, pointOnCircle({ ...CENTRE, radius }, turns));
  }
  return dots;
}

export function placeCircle(
  layout: Circle,
  sizes: ReadonlyMap<ProcessId, CardSize>,
  needs: SpaceNeeds,
  { variant, radius }: Plan,
): Placement {
  const dots = dotsOf(layout, [...sizes.keys()], radius);
  const hasWords = layout.points?.some(({ text }) => text !== undefined) === true;
  const margin = hasWords ? LABEL_MARGIN.along : DOT_RADIUS;
  const gap = 8 + (needs.groupDepth === 0 ? 0 : groupPadding(needs.groupDepth) + GROUP_LABEL);
  const wholes = new Map([...sizes].map(([id, size]) => [id, wholeSize(size)]));
  const others = [...wholes].filter(([id]) => !dots.has(id));
  const clear = radius + margin + gap;
  const top = lineUp(variant === 'arch' ? others : [], () => 0, { gap, side: -1, far: clear, middle: 0 });
  // The two sides are laid out as rows, and columns are rows with x and y exchanged.
  const turn = <Value extends Partial<Point> & object>(value: Value) =>
    variant === 'rows' ? value : transposed(value);
  const sides: [Member[], Member[]] = [[], []];
  // The side of a card's dot: −1, 1, or 0 for neither. Cards with 0 are placed last, on the emptier side.
  const sideOf = (id: ProcessId) => Math.sign(Math.round(turn(dots.get(id) ?? CENTRE).y));
  const atSides = [...wholes].filter(([id]) => variant !== 'arch' || dots.has(id));
  for (const [id, whole] of atSides.sort(([a], [b]) => Math.abs(sideOf(b)) - Math.abs(sideOf(a)))) {
    const isFirst = sideOf(id) === 0 ? sides[0].length <= sides[1].length : sideOf(id) < 0;
    sides[isFirst ? 0 : 1].push([id, turn({ ...CENTRE, ...whole })]);
  }
  const beside = variant !== 'rows' && hasWords ? radius + LABEL_MARGIN.across : clear;
  const far = Math.max(beside, ...top.map(({ reserved }) => reserved.x + reserved.width + gap));
  const middle = -Math.max(0, ...top.map(({ reserved }) => reserved.height + gap)) / 2;
  const targets = new Map([...dots].map(([id, dot]) => [id, turn(dot).x]));
  for (const members of sides) addFreeTargets(members, targets, radius);
  const along = (id: ProcessId) => targets.get(id) ?? 0;
  const onSides = sides
    .flatMap((members, index) => lineUp(members, along, { gap, side: index === 0 ? -1 : 1, far, middle, radius }))
    .map(({ id, reserved, port }) => ({ id, reserved: turn(reserved), port: turn(port) }));
  const placed = new Map([...top, ...onSides].map((one) => [one.id, one]));
  const cards = new Map<ProcessId, PlacedCard>();
  for (const [id, size] of sizes) {
    const { reserved } = placed.get(id) as Placed; // each process is on top or on a side
    cards.set(id, { size, reserved, box: { ...reserved, width: size.width, height: size.height } });
  }
  const ports = new Map([...placed].map(([id, { port }]) => [id, port]));
  return { cards, circle: { ...CENTRE, radius, margin, dots, ports }, routes: chords(dots, ports, needs) };
}

type Member = readonly [ProcessId, Size];

interface Placed {
  readonly id: ProcessId;
  readonly reserved: Box;
  readonly port: Point;
}

interface Line {
  readonly gap: number;
  /** Above the circle or below it, and how far from its centre. */
  readonly side: -1 | 1;
  readonly far: number;
  readonly middle: number;
  /** How far the row may spread to each side. By default it is packed tightly. */
  readonly radius?: number;
}

/** Adds a preferred position for each card without a dot: an end or the middle of its side, whichever is emptiest. */
function addFreeTargets(members: readonly Member[], targets: Map<ProcessId, number>, radius: number): void {
  const free = (at: number) => Math.min(...members.map(([id]) => Math.abs((targets.get(id) ?? 4 * radius) - at)));
  for (const [id] of members) {
    if (targets.has(id)) continue;
    const freest = [-radius, radius, 0].reduce((best, at) => (free(at) > free(best) ? at : best));
    targets.set(id, freest);
  }
}

/** A row of cards, each as near to `along` as it can be. */
function lineUp(members: readonly Member[], along: (id: ProcessId) => number, line: Line): readonly Placed[] {
  const { gap, side, far, middle, radius = 0 } = line;
  const sorted = members.toSorted(([a], [b]) => along(a) - along(b));
  const packed = sorted.reduce((sum, [, { width }]) => sum + width + gap, -gap);
  const extent = Math.max(packed, 2 * (radius - middle));
  const start = middle - extent / 2;
  const starts = spread(
    sorted.map(([id, { width }]) => ({ length: width, gap, at: along(id) - width / 2 - start, weight: 1 })),
    extent,
  );
  const height = Math.max(0, ...sorted.map(([, size]) => size.height));
  return sorted.map(([id, { width }], index) => {
    const x = start + present(starts[index], 'card position');
    const reserved = { x, y: side < 0 ? -far - height : far, width, height };
    return { id, reserved, port: { x: x + width / 2, y: side * (far - 5) } };
  });
}

const SIDESTEPS = [15, -15, 30, -30, 45, -45, 60, -60, 80, -80, 100, -100];

export function chords(dots: Places, ports: Places, needs: SpaceNeeds): Placement['routes'] {
  return new Map([...needs.pairs].map(([key, pair]) => [key, chord(dots, ports, pair)]));
}

export function chord(dots: Places, ports: Places, pair: PairNeeds): Route {
  const endOf = (id: ProcessId) => dots.get(id) ?? ports.get(id) ?? CENTRE;
  const start = endOf(pair.a);
  const end = endOf(pair.b);
  // A link between neighbours would lie on the circle, so it bends inwards. So does one between two cards.
  const middle = between(start, end, 0.5);
  const pull = Math.min(0.42, (0.5 * distance(start, end) + DOT_RADIUS) / (distance(middle, CENTRE) || 1));
  const isOfOneKind = dots.has(pair.a) === dots.has(pair.b);
  const usual = between(middle, CENTRE, isOfOneKind ? pull : 0.05);
  // A link to a card bends sideways where it would pass through another process.
  const others = [...dots].filter(([id]) => id !== pair.a && id !== pair.b);
  const isOpen = (bend: Point) =>
    others.every(([, dot]) => distanceToTrack(dot, trackThrough([start, bend, end])) > DOT_RADIUS + LANE);
  const sideways = (isOfOneKind ? [] : SIDESTEPS).map((by) => asideOf(start, end, by));
  const bend = [usual, ...sideways.map(({ x, y }) => ({ x: usual.x + x, y: usual.y + y }))].find(isOpen) ?? usual;
  const short = (id: ProcessId, point: Point) =>
    dots.has(id) ? between(point, bend, (DOT_RADIUS + 2) / (distance(point, bend) || 1)) : point;
  const aside = asideOf(start, end, LANE / 3);
  const waypoints = [short(pair.a, start), bend, short(pair.b, end)].map((point) => ({ ...point, aside }));
  return { ...pair, waypoints, lanes: 1 };
}
