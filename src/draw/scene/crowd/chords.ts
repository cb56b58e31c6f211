/** The lines between the discs of a ring. */
import { type Box, between, centreOf, distance, type Point, padded } from '../../../core/base/geometry.ts';
import { passesThrough } from '../../track.ts';
import type { RoutedArrow } from '../elements/arrow-line.ts';
import { type Ends, keptInside } from '../elements/lanes.ts';
import type { FocusArrow } from '../input/focus-arrows.ts';
import { discBox, type Ring, type Seat } from './seats.ts';

const SHARES = Array.from({ length: 13 }, (_, index) => index / 12);
/** A line that is shorter, or passes closer to another disc, bends towards the middle of the ring. */
const LEAST = { length: 44, clearance: 12 };
const PULLS = [0, 40, 80, 120, 170];
/** The lane of a message on a graph, which leaves the edge and its pointer free to see and to press. */
export const BESIDE_EDGE = 2;

/** The path between the edges of two discs. `lane` bends it left, so that a reply does not cover its request. */
export function chord(
  { seats, outline, crossedTextBlocks }: Ring,
  { from, to }: Ends,
  lane = 0,
): readonly Point[] | undefined {
  const [a, b] = [from, to].map((id) => seats.find((seat) => seat.id === id));
  if (a === undefined || b === undefined || a === b) return undefined;
  const length = distance(a, b) || 1;
  const isShort = length - a.radius - b.radius < LEAST.length;
  const middle = between(a, b, 0.5);
  const centre = centreOf(outline);
  const aside = lane * (0.045 + (isShort ? 18 : 10) / length);
  const others = seats.filter((seat) => seat !== a && seat !== b);
  const obstacles = [
    ...others.map((seat) => padded(discBox(seat), LEAST.clearance - 0.3 * seat.radius)),
    ...(crossedTextBlocks > 0 ? [a.textBlock, b.textBlock] : []),
  ];
  let points: readonly Point[] = [];
  for (const pull of PULLS.slice(isShort ? 2 : 0)) {
    const { x, y } = between(middle, centre, pull / (distance(middle, centre) || 1));
    const bent = (by: number) =>
      pull === 0 && by === 0
        ? [edge(a, b), edge(b, a)]
        : curve(a, { x: x + (b.y - a.y) * by, y: y + (a.x - b.x) * by }, b);
    points = bent(aside);
    // Use the same bend for both directions, so that they do not overlap.
    if ([points, bent(-aside)].every((way) => !obstacles.some((box) => passesThrough(way, box)))) break;
  }
  return points;
}

function curve(a: Seat, control: Point, b: Seat): readonly Point[] {
  const start = edge(a, control);
  const end = edge(b, control);
  return SHARES.map((share) => between(between(start, control, share), between(control, end, share), share));
}

export function alongChords(
  ring: Ring,
  frame: Box,
  arrows: readonly FocusArrow[],
  hasEdges: boolean,
): readonly RoutedArrow[] {
  return arrows.flatMap((arrow) => {
    const forth = arrows.filter(({ from, to }) => from === arrow.from && to === arrow.to);
    const back = arrows.filter(({ from, to }) => from === arrow.to && to === arrow.from);
    const firstLane = hasEdges ? BESIDE_EDGE : 1 - forth.length + back.length;
    const points = chord(ring, arrow, firstLane + 2 * forth.indexOf(arrow));
    return points === undefined ? [] : [{ ...arrow, points: keptInside(frame, points) }];
  });
}

function edge(seat: Seat, towards: Point): Point {
  return between(seat, towards, (seat.radius + 1) / (distance(seat, towards) || 1));
}
