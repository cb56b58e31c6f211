/** Fits a run's cards into the arrangement of its room. */

import { present } from '../../../core/base/assert.ts';
import { type Box, boxAt, distanceToBox, padded } from '../../../core/base/geometry.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { isCircle } from '../form-name.ts';
import { layoutNeeds, type PairNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import type { CardArrangement } from './arrange.ts';
import type { Arrangement, PlacedCard, PlacedCircle, Route } from './arrangement.ts';
import { type CardSize, nameSize, sizesFor } from './card-size.ts';
import { chords, dotsOf } from './circle.ts';
import { wholeSize } from './extent.ts';
import { exitPoint, freeRoute, isPassable } from './free-route.ts';
import type { Places } from './places.ts';
import { assignBoxes, grownBox, othersThan, type ProcessBoxes } from './process-boxes.ts';

/** The sizes to try for an added card: with its name and one row, or with its name only. */
const NEW_CARD = { width: 130, height: 57 };
const NEW_NAME = { width: 76, height: 30 };

export function refit(base: CardArrangement, needs: SpaceNeeds, places: Places): Arrangement {
  const { frame, circle } = base;
  const laidOut = new Map([...base.cards].map(([id, { box, size }]) => [id, { ...box, ...wholeSize(size) }]));
  const fixed = circle ? [boxAt(circle, { width: 2 * circle.radius, height: 2 * circle.radius })] : [];
  const links = [...base.routes.values()].map(({ waypoints }) => waypoints);
  const boxes = new Map(
    assignBoxes(laidOut, needs, places, { frame, fixed, links, sizesOf: () => [NEW_CARD, NEW_NAME] }),
  );
  const cards = new Map<ProcessId, PlacedCard>();
  for (const [id, assigned] of boxes) {
    const others = [...othersThan(id, boxes), ...fixed];
    const { size, reserved } = grownCard(id, { base, needs, assigned, others });
    const old = base.cards.get(id);
    const isKept = old !== undefined && assigned === laidOut.get(id) && isSame(wholeSize(size), wholeSize(old.size));
    const place = isKept ? old : { reserved, box: reserved };
    if (!isKept) boxes.set(id, reserved);
    cards.set(id, { size, assigned, reserved: place.reserved, box: { ...place.box, height: size.height } });
  }
  const isChanged = (id: ProcessId) => boxes.get(id) !== laidOut.get(id);
  const pairs = new Map([...needs.pairs].filter(([, { a, b }]) => cards.has(a) && cards.has(b)));
  const fitted = { ...base, cards, needs: { ...needs, pairs } };
  if (circle) return { ...fitted, ...aroundCircle(circle, fitted.needs, boxes, isChanged) };
  const hasSameCards = cards.size === base.cards.size && !boxes.keys().some(isChanged);
  if (hasSameCards && pairs.keys().every((key) => base.routes.has(key)))
    return { ...fitted, routes: new Map([...base.routes].filter(([key]) => pairs.has(key))) };
  const reroute = (some: readonly PairNeeds[]) => refitRoutes(some, { base, boxes, places });
  return { ...fitted, reroute, routes: reroute([...pairs.values()]) };
}

/** Whether every card has space for all its rows and for its note. */
export function showsAllRows({ cards, needs }: Arrangement): boolean {
  return [...needs.cards].every(([id, { rows, notes }]) => {
    const size = cards.get(id)?.size;
    return size?.rows.length === rows.length && (notes.length === 0 || size.noteHeight > 0);
  });
}

interface GrowOptions {
  readonly base: CardArrangement;
  readonly needs: SpaceNeeds;
  readonly assigned: Box;
  /** The card must stay clear of these. */
  readonly others: readonly Box[];
}

/** The best size for which there is space around the card's box, and the box at that size. */
function grownCard(
  id: ProcessId,
  { base, needs, assigned, others }: GrowOptions,
): Pick<PlacedCard, 'size' | 'reserved'> {
  const old = base.cards.get(id)?.size;
  const cardNeeds = present(needs.cards.get(id), 'card');
  const isAsBefore = old !== undefined && cardNeeds === layoutNeeds(needs).cards.get(id);
  const sizes = isAsBefore ? [] : sizesFor(cardNeeds, assigned, old, base.detail);
  const boxFor = (size: CardSize) => grownBox(assigned, wholeSize(size), others, base.frame, mayRise(size, old));
  const size = sizes.find(boxFor) ?? old ?? nameSize(cardNeeds, assigned.width);
  return { size, reserved: boxFor(size) ?? assigned };
}

/**
 * Whether a card may grow upwards. It may for an extra row, but not for a note, which can be shown as a tag instead.
 */
function mayRise({ rows, noteHeight }: CardSize, old: CardSize | undefined): boolean {
  return old !== undefined && rows.length > old.rows.length && noteHeight <= old.noteHeight;
}

interface RouteOptions {
  readonly base: CardArrangement;
  readonly boxes: ProcessBoxes;
  readonly places: Places;
}

/** A link keeps its route, unless one of its ends was dragged or a card is now in the way. */
function refitRoutes(pairs: readonly PairNeeds[], { base, boxes, places }: RouteOptions): ReadonlyMap<string, Route> {
  const usual = base.reroute?.(pairs) ?? base.routes;
  const routes = new Map<string, Route>();
  for (const pair of pairs) {
    const key = pairKey(pair.a, pair.b);
    const old = places.chosen.has(pair.a) || places.chosen.has(pair.b) ? undefined : usual.get(key);
    const kept = old && trimmed(old, boxes);
    const route = kept && isPassable(kept, boxes, base.frame) ? kept : freeRoute(pair, boxes, base.frame);
    if (route) routes.set(key, route);
  }
  return routes;
}

/** If a card has grown over an end of the route, moves that end to the card's edge. */
function trimmed(route: Route, boxes: ProcessBoxes): Route {
  const waypoints = route.waypoints.map((point, index, all) => {
    const assigned = boxes.get(index === 0 ? route.a : route.b);
    const next = all[index === 0 ? 1 : index - 1];
    if (assigned === undefined || next === undefined || distanceToBox(point, padded(assigned, -1)) > 0) return point;
    return { ...point, ...exitPoint({ box: boxAt(point, assigned), reserved: assigned }, next, 0) };
  });
  return { ...route, waypoints };
}

/** The algorithm decides the positions on a hash ring, so they are taken from the run, not from the room. */
function aroundCircle(
  circle: PlacedCircle,
  needs: SpaceNeeds,
  boxes: ProcessBoxes,
  isChanged: (id: ProcessId) => boolean,
): Pick<Arrangement, 'circle' | 'routes'> {
  const dots = isCircle(needs.layout) ? dotsOf(needs.layout, [...boxes.keys()], circle.radius) : circle.dots;
  const ports = new Map(circle.ports);
  for (const [id, box] of boxes) if (isChanged(id)) ports.set(id, exitPoint({ box, reserved: box }, circle, 0));
  return { circle: { ...circle, dots, ports }, routes: chords(dots, ports, needs) };
}
