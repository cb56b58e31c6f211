/** Positions added clients in the gap that a ring reserves for clients. */

import { least, range } from 'd3';
import { type Box, between, boxAt, contains, distance, distanceToBox } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Places } from '../layout/places.ts';
import type { ProcessBoxes } from '../layout/process-boxes.ts';
import type { CrowdLayout } from './layout.ts';
import { discBox, type Seat } from './seats.ts';

/** Factors to try for the spacing between clients when there are too few seats, from 1 downwards. */
const SPACING_FACTORS = range(20, 4, -1).map((step) => step / 20);

/**
 * The discs of the `clients` that have no seat in the layout. Each takes the free seat nearest to its server. If there
 * are too few seats, all clients move closer together. A client whose first server is not next to the clients' gap gets
 * no seat. It is placed beside that server, because otherwise no wall could separate the two from the others.
 */
export function seatClients(layout: CrowdLayout, clients: readonly ProcessId[], { servers }: Places): ProcessBoxes {
  const { seats, clientSeats } = layout;
  const seated = seats.filter(({ isClient }) => isClient).map(({ id }) => id);
  const ring = seats.filter(({ isClient }) => !isClient).map(({ id }) => id);
  const isAcross = (id: ProcessId) => ring.slice(1, -1).some((server) => server === servers.get(id));
  const newcomers = clients.filter((id) => !seated.includes(id) && !isAcross(id));
  if (newcomers.length === 0) return new Map();
  let free = clientSeats.slice(seated.length);
  const taken = newcomers.flatMap((id) => {
    const server = seats.find((seat) => seat.id === servers.get(id));
    const seat = least(free, (one) => (server ? distance(one, server) : 0));
    free = free.filter((one) => one !== seat);
    return seat ? [{ ...seat, id }] : [];
  });
  if (taken.length === newcomers.length && taken.every((seat) => isFree(discBox(seat), layout)))
    return new Map(taken.map((seat) => [seat.id, discBox(seat)]));
  const inRow = [...clientSeats.slice(0, seated.length), ...taken].sort(alongRow).map(({ id }) => id);
  return sharedSeats(layout, [...inRow, ...newcomers.slice(taken.length)]);
}

function sharedSeats(layout: CrowdLayout, ids: readonly ProcessId[]): ProcessBoxes {
  const seats = layout.clientSeats.toSorted(alongRow);
  const first = seats[0];
  const last = seats.at(-1);
  if (first === undefined || last === undefined) return new Map();
  const rows = SPACING_FACTORS.map((closeness) => {
    const step = closeness / (seats.length - 1);
    const width = Math.min(2 * first.radius, step * distance(first, last));
    const centreAt = (index: number) => between(first, last, 0.5 + (index - (ids.length - 1) / 2) * step);
    return new Map(ids.map((id, index) => [id, boxAt(centreAt(index), { width, height: width })]));
  });
  return least(rows, (row) => [...row.values()].filter((box) => !isFree(box, layout)).length) ?? new Map();
}

function alongRow(a: Seat, b: Seat): number {
  return a.x + a.y - (b.x + b.y);
}

/** Whether the box is inside the area and overlaps no server's disc. Text blocks are ignored, because they can move. */
function isFree(box: Box, { seats, area }: CrowdLayout): boolean {
  return contains(area, box) && seats.every((seat) => seat.isClient || distanceToBox(seat, box) >= seat.radius);
}
