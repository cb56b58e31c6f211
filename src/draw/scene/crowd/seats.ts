/** Positions a crowd's discs on a ring. Each disc has a text block (its role and rows) outside the ring. */
import { sinCos } from '../../../core/base/elementary.ts';
import {
  type Box,
  boundsOf,
  boxAt,
  centreOf,
  clamp,
  crosses,
  distance,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';

export interface Member {
  readonly id: ProcessId;
  readonly isClient: boolean;
  /** Includes the timer's arc. */
  readonly radius: number;
  readonly textBlock: Size;
}

export interface Seat extends Member, Point {
  readonly textBlock: Box;
  readonly side: 'left' | 'right' | 'above' | 'below';
}

export interface Ring {
  readonly seats: readonly Seat[];
  /** The bounding box of the ellipse. */
  readonly outline: Box;
  /** All the seats in the gap reserved for clients, occupied or not, in the order in which they are filled. */
  readonly clientSeats: readonly Seat[];
  /** The shortest distance between two discs; negative if anything overlaps. */
  readonly gap: number;
  /** The number of text blocks that a line between neighbours runs through. */
  readonly crossedTextBlocks: number;
}

/** A member's position: an angle on the ring, in turns, plus an offset of `along` px in the clockwise direction. */
interface RingPosition {
  readonly member: Member;
  readonly turn: number;
  readonly along: number;
  /** The position is reserved for a client that may be added later. */
  readonly isSpare: boolean;
}

const CLIENT_GAP = 12;
const TEXT_BLOCK_GAP = 7;
const MAX_WITH_FIXED_ROTATION = 5;
/** Thresholds to try. A text block goes beside its disc if |sin(angle)| exceeds the threshold, else above or below. */
const SIDE_LIMITS = [0.1, -1, 0.8, 2];
/** The ellipse's maximum aspect ratio. With a visible outline it stays almost circular. */
const WIDEST = { withLine: 1.2, withoutLine: 2.4 };

/** Tries several rotations and text block positions, and returns the ring with the widest gaps. */
export function seatRing(members: readonly Member[], area: Box, hasLine: boolean): Ring {
  const servers = members.filter(({ isClient }) => !isClient);
  const clients = members.filter(({ isClient }) => isClient);
  // Clients sit in a gap in the ring, at the left or at the bottom.
  const count = members.length;
  const squeeze = clients.length === 1 && count < 8 ? 0.2 : 0;
  const step = 1 / (count - 2 * squeeze);
  const opening = ((clients.length + 1) / 2 - squeeze) * step;
  // A small ring always has the same rotation, so that it looks the same in every run.
  const free = count <= MAX_WITH_FIXED_ROTATION ? [count % 2 === 0 ? -step / 2 : 0] : [0, -step / 2, 0.75 + step / 2];
  const keepsLeft = servers.length <= MAX_WITH_FIXED_ROTATION && area.width > area.height;
  const starts = clients.length === 0 ? free : keepsLeft ? [0.75 + opening] : [0.75 + opening, 0.5 + opening];
  const rings = starts.flatMap((start) => {
    const stands = [
      ...servers.map((member, index) => ({ member, turn: start + index * step, along: 0, isSpare: false })),
      ...clientPositions(clients, start - opening, step),
    ];
    return SIDE_LIMITS.map((limit) => fitRing(stands, limit, area, hasLine));
  });
  const score = ({ gap, crossedTextBlocks }: Ring) => (gap < 0 ? gap : gap / (1 + crossedTextBlocks));
  return rings.reduce((best, ring) => (score(ring) > score(best) + 0.15 * Math.abs(score(best)) ? ring : best));
}

/** The clients' positions, plus spare ones to make at least three: on both sides of a single client, or between two. */
function clientPositions(clients: readonly Member[], middle: number, step: number): readonly RingPosition[] {
  const taken = clients.map((member, index) => {
    return { member, turn: middle + (index - (clients.length - 1) / 2) * step, along: 0, isSpare: false };
  });
  const spare = clients.slice(0, 1).flatMap((member) => {
    const pitch = 2 * member.radius + CLIENT_GAP;
    const offsets = clients.length === 1 ? [pitch, -pitch] : clients.length === 2 ? [0] : [];
    return offsets.map((along) => ({ member, turn: middle, along, isSpare: true }));
  });
  return [...taken, ...spare];
}

export function discBox(seat: Seat): Box {
  return boxAt(seat, { width: 2 * seat.radius, height: 2 * seat.radius });
}

export function seatBoxes(seat: Seat): readonly Box[] {
  return seat.textBlock.height === 0 ? [discBox(seat)] : [discBox(seat), seat.textBlock];
}

function fitRing(stands: readonly RingPosition[], sideLimit: number, area: Box, hasLine: boolean): Ring {
  const spokes = stands.map(({ member, turn, along, isSpare }) => {
    const [sin, cos] = sinCos(turn);
    const side: Seat['side'] =
      Math.abs(sin) > sideLimit ? (sin < -0.01 ? 'left' : 'right') : cos > 0 ? 'above' : 'below';
    const shift = { x: along * cos, y: along * sin };
    return { member, side, shift, isSpare, x: sin, y: -cos, bounds: boundsOf(seatBoxes(seatAt(member, shift, side))) };
  });
  const taken = spokes.filter(({ isSpare }) => !isSpare);
  const longest = (axis: 'x' | 'y', length: 'width' | 'height') => {
    const limits = taken.flatMap((a) =>
      taken
        .filter((b) => b[axis] > a[axis] + 0.01)
        .map((b) => (area[length] + a.bounds[axis] - b.bounds[axis] - b.bounds[length]) / (b[axis] - a[axis])),
    );
    return clamp(Math.min(...limits), 0, hasLine ? area[length] / 2 : area[length]);
  };
  const widest = hasLine ? WIDEST.withLine : WIDEST.withoutLine;
  const radiusX = Math.min(longest('x', 'width'), widest * longest('y', 'height'));
  const radiusY = Math.min(longest('y', 'height'), 1.3 * radiusX);
  const around = (centre: Point, some = taken) =>
    some.map(({ member, side, shift, x, y }) =>
      seatAt(member, { x: centre.x + x * radiusX + shift.x, y: centre.y + y * radiusY + shift.y }, side),
    );
  const offset = centreOf(boundsOf(around({ x: 0, y: 0 }).flatMap(seatBoxes)));
  const centre = { x: centreOf(area).x - offset.x, y: centreOf(area).y - offset.y };
  const seats = around(centre);
  const isCrossed = (seat: Seat, index: number) =>
    seat.textBlock.height > 0 &&
    [index - 1, index + 1].some((at) => crosses(padded(seat.textBlock, 6), seat, seats.at(at % seats.length) ?? seat));
  const outline = boxAt(centre, { width: 2 * radiusX, height: 2 * radiusY });
  const clientSeats = around(centre, spokes).filter(({ isClient }) => isClient);
  return { seats, clientSeats, outline, gap: gapOf(seats), crossedTextBlocks: seats.filter(isCrossed).length };
}

export function seatAt(member: Member, at: Point, side: Seat['side']): Seat {
  const { radius, textBlock } = member;
  const x = at.x + (side === 'left' ? -1 : side === 'right' ? 1 : 0) * (radius + TEXT_BLOCK_GAP + textBlock.width / 2);
  const y = at.y + (side === 'above' ? -1 : side === 'below' ? 1 : 0) * (radius + 2 + textBlock.height / 2);
  return { ...member, x: at.x, y: at.y, side, textBlock: boxAt({ x, y }, textBlock) };
}

function gapOf(seats: readonly Seat[]): number {
  let gap = Infinity;
  for (const [index, a] of seats.entries())
    for (const b of seats.slice(index + 1)) {
      const collides = seatBoxes(a).some((one) => seatBoxes(b).some((other) => overlaps(one, other)));
      gap = Math.min(gap, collides ? -1 : Infinity, distance(a, b) - a.radius - b.radius);
    }
  return gap;
}
