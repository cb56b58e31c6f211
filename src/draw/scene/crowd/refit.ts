/** Seats a run's processes on the ring of its base run. Plates give way, and discs stay. */

import { present } from '../../../core/base/assert.ts';
import {
  type Box,
  boxAt,
  centreOf,
  contains,
  distance,
  overlaps,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import type { Places } from '../places.ts';
import { baseOf, largestIn, type Room } from '../room.ts';
import { assignSlots, othersThan, type Slots } from '../slots.ts';
import { DISC_MARGIN } from './disc.ts';
import { type CrowdLayout, type CrowdMeasures, rowsElsewhere } from './layout.ts';
import { type Detail, plateSize } from './plate.ts';
import { discBox, type Seat, seatAt } from './seats.ts';

const NEW_CLIENT_RADIUS = 28;
/** The box inside the ring, which is left to the links. */
const INNER_SHARE = 0.75;
const SIDES = ['left', 'right', 'above', 'below'] as const;
const NO_PLATE = { width: 0, height: 0 };

export function refitCrowd(base: CrowdLayout, room: Room, places: Places, frame: Box): CrowdLayout {
  const { area, detail, logs, outline } = base;
  const known = new Map(base.seats.map((seat) => [seat.id, seat]));
  const laidOut = new Map(base.seats.map((seat) => [seat.id, discBox(seat)]));
  const discs = assignSlots(laidOut, room, places, {
    frame,
    fixed: [base.curve ?? [], logs ?? [], base.legend].flat(),
    avoided: [boxAt(centreOf(outline), { width: INNER_SHARE * outline.width, height: INNER_SHARE * outline.height })],
    sizesOf: () => [{ width: 2 * NEW_CLIENT_RADIUS, height: 2 * NEW_CLIENT_RADIUS }],
  });
  const plates = new Map(
    base.seats.flatMap(({ id, plate }) => (discs.get(id) === laidOut.get(id) ? [[id, plate]] : [])),
  );
  const seats = [...discs].map(([id, disc]) => {
    const card = present(room.cards.get(id), 'card');
    const old = known.get(id);
    const radius = radiusOf(id, room, base, discs);
    const taken = [...othersThan(id, discs), ...othersThan(id, plates)];
    const fits = ({ plate }: Seat) => contains(area, plate) && !taken.some((box) => overlaps(box, plate));
    const seated = (plate: Size, side: Seat['side']) =>
      seatAt({ id, isClient: card.isClient, radius, plate }, centreOf(disc), side);
    const outwards = (side: Seat['side']) => -distance(seated(NO_PLATE, side).plate, centreOf(outline));
    const sides = SIDES.toSorted((a, b) => outwards(a) - outwards(b));
    const sizeAt = (less: Partial<Detail>) =>
      plateSize(card, rowsElsewhere(room, card, logs), { ...detail, ...less }, frame.width < frame.height);
    const sizes = [sizeAt({}), sizeAt({ hasNotes: false })];
    const seat =
      [
        ...(old && plates.has(id) ? sizes.map((size) => seated(size, old.side)) : []),
        ...[sizeAt({ hasNotes: false }), sizeAt({ hasNotes: false, lines: 1 })].flatMap((size) =>
          sides.map((side) => seated(size, side)),
        ),
      ].find(fits) ?? seated(NO_PLATE, 'below');
    plates.set(id, seat.plate);
    return seat;
  });
  return { ...base, seats };
}

/** A disc grows only for a longer name, and only into free space. */
function radiusOf(id: ProcessId, room: Room, { area, detail }: CrowdLayout, discs: Slots): number {
  const disc = present(discs.get(id), 'disc');
  const usual = disc.width / 2;
  const isRenamed = room.cards.get(id)?.name !== baseOf(room).cards.get(id)?.name;
  if (!isRenamed || detail.hasSmallDisc) return usual;
  const wanted = Math.max(usual, largestIn<CrowdMeasures>(room)(`radius ${id}`) + DISC_MARGIN);
  const box = padded(disc, wanted - usual);
  return contains(area, box) && !othersThan(id, discs).some((other) => overlaps(box, other)) ? wanted : usual;
}
