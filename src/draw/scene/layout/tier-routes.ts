/** Routes links between rows of cards: straight if unobstructed, otherwise through a gap or around the cards. */
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { PairNeeds } from '../needs/space-needs.ts';
import { halfPill, LANE, type Route, type Waypoint } from './arrangement.ts';

export interface TierCard {
  readonly id: ProcessId;
  readonly box: Box;
  readonly reserved: Box;
}

type Lines = readonly (readonly TierCard[])[];

/** Where a route leaves the top (−1) or the bottom (1) of a card, and the x that it heads for. */
interface Port {
  readonly card: TierCard;
  readonly side: 1 | -1;
  readonly towards: number;
}

interface Draft {
  readonly pair: PairNeeds;
  readonly from: Port;
  readonly to: Port;
  /** Waypoints between the ports, or the y of a detour between two cards of one row. */
  readonly through: readonly Waypoint[] | number;
}

/** Closer neighbours have no room for an arrow between them. */
const SHORTEST = { sideways: 46, upright: 44 };
const AROUND = { sideways: { first: 44, next: 22 }, upright: { first: 30, next: 20 } };
const CORNER = 8;
/** Only the cards of a stack are wider. */
const WIDE = 320;
/** How far before and after a gap a route runs straight. */
const LEAD = 14;

export function routeTiers(lines: Lines, pairs: readonly PairNeeds[], isColumns: boolean): readonly Route[] {
  const places = new Map(lines.flatMap((line, tier) => line.map((card, index) => [card.id, { card, tier, index }])));
  const routes: Route[] = [];
  const drafts: Draft[] = [];
  for (const pair of pairs) {
    const one = places.get(pair.a);
    const other = places.get(pair.b);
    if (one === undefined || other === undefined) continue;
    const [a, b] = (one.tier - other.tier || one.index - other.index) < 0 ? [one, other] : [other, one];
    const ordered = { ...pair, a: a.card.id, b: b.card.id };
    const gap = b.card.reserved.x - rightOf(a.card.reserved);
    if (a.tier !== b.tier) drafts.push(routeAcross(ordered, a.card, b.card, lines.slice(a.tier + 1, b.tier)));
    else if (b.index - a.index === 1 && gap >= SHORTEST[isColumns ? 'upright' : 'sideways'])
      routes.push(routeBeside(ordered, a.card, b.card, isColumns));
    else drafts.push(routeAround(ordered, a.card, b.card, lines, a.tier, b.index - a.index, isColumns));
  }
  const ports = drafts.flatMap(({ from, to }) => [from, to]);
  return [...routes, ...drafts.map((draft) => finishRoute(draft, ports, isColumns))];
}

function rightOf({ x, width }: Box): number {
  return x + width;
}

/** Routes between neighbours in a row. Between wide cards, the lanes leave space for pills to pass each other. */
function routeBeside(pair: PairNeeds, a: TierCard, b: TierCard, isColumns: boolean): Route {
  const top = Math.max(a.box.y, b.box.y);
  const height = Math.min(a.box.y + a.box.height, b.box.y + b.box.height) - top;
  const passing = isColumns && height > WIDE ? Math.min(halfPill(pair) + 2, height / 4) : 0;
  const aside = { x: 0, y: -Math.min(Math.max(passing, pair.hasPointer ? 1.5 * LANE : LANE), height / 2 - CORNER) };
  const y = top + height / 2;
  const waypoints = [rightOf(a.reserved), b.reserved.x].map((x) => ({ x, y, aside }));
  return { ...pair, waypoints, lanes: 1 };
}

/** Routes between different rows, through the nearest gap in each row between them. */
function routeAcross(pair: PairNeeds, a: TierCard, b: TierCard, between: Lines): Draft {
  const start = centreOf(a.box).x;
  const end = centreOf(b.box).x;
  const through = between.flatMap((line, index) => {
    const wanted = start + ((end - start) * (index + 1)) / (between.length + 1);
    const gaps = [-Infinity, ...line.map(({ reserved }) => rightOf(reserved))].map((left, place) => {
      const right = line[place]?.reserved.x ?? Infinity;
      const margin = Math.min(2 * LANE, (right - left) / 2);
      return { x: clamp(wanted, left + margin, right - margin), half: Math.min(5, margin / 3) };
    });
    const { x, half } = gaps.reduce((best, gap) => (Math.abs(gap.x - wanted) < Math.abs(best.x - wanted) ? gap : best));
    const { y = 0, height = 0 } = line[0]?.reserved ?? {};
    return [y - LEAD, y + height + LEAD].map((at) => ({ x, y: at, aside: { x: -half, y: 0 } }));
  });
  const from: Port = { card: a, side: 1, towards: through[0]?.x ?? end };
  return { pair, from, to: { card: b, side: -1, towards: through.at(-1)?.x ?? start }, through };
}

/** Routes a detour between two cards of one row, on the row's outer side if it has one. */
function routeAround(
  pair: PairNeeds,
  a: TierCard,
  b: TierCard,
  lines: Lines,
  tier: number,
  span: number,
  isColumns: boolean,
): Draft {
  const side = tier === 0 && lines.length > 1 ? -1 : 1;
  const { first, next } = AROUND[isColumns ? 'sideways' : 'upright'];
  const edge = edgeOf(a, side);
  const neighbour = lines[tier + side]?.[0];
  const free = neighbour === undefined ? Infinity : Math.abs(edgeOf(neighbour, side === 1 ? -1 : 1) - edge) * 0.55;
  const depth = Math.min(Math.max(first, isColumns ? halfPill(pair) + 12 : 0) + next * Math.min(span - 1, 4), free);
  // The shorter detour takes the outer port, so that detours do not cross.
  const far = 1e6 / span;
  return {
    pair,
    from: { card: a, side, towards: far },
    to: { card: b, side, towards: -far },
    through: edge + side * depth,
  };
}

function edgeOf({ reserved }: TierCard, side: Port['side']): number {
  return side === 1 ? reserved.y + reserved.height : reserved.y;
}

function finishRoute({ pair, from, to, through }: Draft, ports: readonly Port[], isColumns: boolean): Route {
  const start = placePort(from, ports, pair);
  const end = placePort(to, ports, pair);
  if (typeof through !== 'number') {
    const isRoomy = isColumns && through.length === 0 && !pair.hasPointer && start.isRoomy && end.isRoomy;
    // The lanes of a slanting route need ports that are farther apart.
    const slant = through.length > 0 ? 0 : Math.abs((end.point.x - start.point.x) / (end.point.y - start.point.y));
    const wider = isRoomy ? 1 : clamp(slant, 1, 1.5);
    const aside = { x: wider * Math.max(start.point.aside.x, end.point.aside.x), y: 0 };
    // If the two ports face each other, the route is perpendicular to both cards.
    const left = Math.max(start.left, end.left);
    const right = Math.min(start.right, end.right);
    const isSquare = through.length === 0 && right - left >= -2 * aside.x;
    const square = isSquare ? { x: (left + right) / 2 } : {};
    return {
      ...pair,
      waypoints: [{ ...start.point, ...square, aside }, ...through, { ...end.point, ...square, aside }],
      lanes: isRoomy && (!isSquare || right - left >= 7 * LANE) ? 2 : 1,
    };
  }
  const half = Math.min(6, -start.point.aside.x, -end.point.aside.x);
  const out = { x: -half, y: 0 };
  const back = { x: half, y: 0 };
  const y = from.side * half;
  const waypoints = [
    { ...start.point, aside: out },
    { x: start.point.x, y: through, aside: { ...out, y } },
    { x: end.point.x, y: through, aside: { ...back, y } },
    { ...end.point, aside: back },
  ];
  return { ...pair, waypoints, lanes: 1 };
}

/** Positions a port. Ports on the same side of a card are evenly spaced, ordered by destination. */
function placePort(port: Port, ports: readonly Port[], { hasPointer }: PairNeeds) {
  const sharing = ports
    .filter(({ card, side }) => card === port.card && side === port.side)
    .sort((a, b) => a.towards - b.towards);
  const { box } = port.card;
  const pitch = Math.min((box.width - CORNER) / sharing.length, 8 * LANE);
  const x = centreOf(box).x + (sharing.indexOf(port) - (sharing.length - 1) / 2) * pitch;
  const half = hasPointer ? Math.min(2 * LANE, pitch / 3) : Math.min(LANE, pitch / 4);
  const point: Waypoint = { x, y: edgeOf(port.card, port.side), aside: { x: -half, y: 0 } };
  const reach = (sharing.length === 1 ? box.width - CORNER : pitch) / 2 - 3;
  return { point, left: x - reach, right: x + reach, isRoomy: sharing.length === 1 && pitch >= 7.5 * LANE };
}
