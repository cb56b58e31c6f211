/** Fits a run's cards into the arrangement of its base run. */

import { present } from '../../../core/base/assert.ts';
import { boxAt, distanceToBox, padded } from '../../../core/base/geometry.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { type CardSize, nameSize, sizesFor } from '../card-size.ts';
import { isCircle } from '../form-name.ts';
import type { Places } from '../places.ts';
import { baseOf, type PairRoom, pairKey, type Room } from '../room.ts';
import { assignSlots, grownSlot, othersThan, type Slots } from '../slots.ts';
import type { CardArrangement } from './arrange.ts';
import type { Arrangement, PlacedCard, PlacedCircle, Route } from './arrangement.ts';
import { chords, dotsOf } from './circle.ts';
import { wholeSize } from './extent.ts';
import { exitPoint, freeRoute, isPassable } from './free-route.ts';

/** The slots of a new card: for its name and a row, or for its name alone. */
const NEW_CARD = { width: 130, height: 57 };
const NEW_NAME = { width: 76, height: 30 };

export function refit(base: CardArrangement, room: Room, places: Places): Arrangement {
  const { frame, circle } = base;
  const laidOut = new Map([...base.cards].map(([id, { box, size }]) => [id, { ...box, ...wholeSize(size) }]));
  const fixed = circle ? [boxAt(circle, { width: 2 * circle.radius, height: 2 * circle.radius })] : [];
  const links = [...base.routes.values()].map(({ waypoints }) => waypoints);
  const slots = new Map(
    assignSlots(laidOut, room, places, { frame, fixed, links, sizesOf: () => [NEW_CARD, NEW_NAME] }),
  );
  const cards = new Map<ProcessId, PlacedCard>();
  for (const [id, slot] of slots) {
    const old = base.cards.get(id);
    const needs = present(room.cards.get(id), 'card');
    const isAsBefore = needs === baseOf(room).cards.get(id) && old !== undefined;
    const sizes = isAsBefore ? [] : sizesFor(needs, slot, old?.size, base.form);
    const others = [...othersThan(id, slots), ...fixed];
    // Only a further row is worth growing upwards. A note can be a tag.
    const mayRise = ({ rows, noteHeight }: CardSize) =>
      old !== undefined && rows.length > old.size.rows.length && noteHeight <= old.size.noteHeight;
    const grown = (size: CardSize) => grownSlot(slot, wholeSize(size), others, frame, mayRise(size));
    const size = sizes.find(grown) ?? old?.size ?? nameSize(needs, slot.width);
    const isKept = old !== undefined && slot === laidOut.get(id) && isSame(wholeSize(size), wholeSize(old.size));
    const reserved = isKept ? old.reserved : (grown(size) ?? slot);
    if (!isKept) slots.set(id, reserved);
    cards.set(id, { size, slot, reserved, box: { ...(isKept ? old.box : reserved), height: size.height } });
  }
  const isChanged = (id: ProcessId) => slots.get(id) !== laidOut.get(id);
  const pairs = new Map([...room.pairs].filter(([, { a, b }]) => cards.has(a) && cards.has(b)));
  const fitted = { ...base, cards, room: { ...room, pairs } };
  if (circle) return { ...fitted, ...aroundCircle(circle, fitted.room, slots, isChanged) };
  if (
    ![...slots.keys()].some(isChanged) &&
    [...pairs.keys()].every((key) => base.routes.has(key)) &&
    cards.size === base.cards.size
  )
    return fitted;
  const reroute = (some: readonly PairRoom[]) => {
    const usual = base.reroute?.(some) ?? base.routes;
    return new Map(
      some.flatMap((pair) => {
        const key = pairKey(pair.a, pair.b);
        const old = [pair.a, pair.b].some((id) => places.chosen.has(id)) ? undefined : usual.get(key);
        const kept = old && trimmed(old, slots);
        const route = kept && isPassable(kept, slots, frame) ? kept : freeRoute(pair, slots, frame);
        return route ? [[key, route] as const] : [];
      }),
    );
  };
  return { ...fitted, reroute, routes: reroute([...pairs.values()]) };
}

/** An end that a grown card covers moves to the card's edge. */
function trimmed(route: Route, slots: Slots): Route {
  const waypoints = route.waypoints.map((point, index, all) => {
    const slot = slots.get(index === 0 ? route.a : route.b);
    const next = all[index === 0 ? 1 : index - 1];
    if (slot === undefined || next === undefined || distanceToBox(point, padded(slot, -1)) > 0) return point;
    return { ...point, ...exitPoint({ box: boxAt(point, slot), reserved: slot }, next, 0) };
  });
  return { ...route, waypoints };
}

/** Positions on a hash ring are the algorithm's, so they come from the run itself. */
function aroundCircle(
  circle: PlacedCircle,
  room: Room,
  slots: Slots,
  isChanged: (id: ProcessId) => boolean,
): Pick<Arrangement, 'circle' | 'routes'> {
  const dots = isCircle(room.layout) ? dotsOf(room.layout, [...slots.keys()], circle.radius) : circle.dots;
  const ports = new Map(circle.ports);
  for (const [id, box] of slots) if (isChanged(id)) ports.set(id, exitPoint({ box, reserved: box }, circle, 0));
  return { circle: { ...circle, dots, ports }, routes: chords(dots, ports, room) };
}
