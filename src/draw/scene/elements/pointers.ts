/** Draws pointers: arrows for state that names another process, such as a successor. */

import { type Box, between, centreOf, distance } from '../../../core/base/geometry.ts';
import { isCut } from '../../../core/sim/define/obstacles.ts';
import type { World } from '../../../core/sim/world.ts';
import { TONE_HUES } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { type Track, trackOf, trackThrough } from '../../track.ts';
import type { Content } from '../input/content.ts';
import { DOT_RADIUS } from '../layout/arrangement.ts';
import { pairKey } from '../needs/space-needs.ts';
import { type Board, drawArrow, fromCardToCard } from './arrow.ts';
import { claimPlace, type Occupied, placesBeside, placesOn } from './labels.ts';

type Pointer = Content['pointers'][number];

const STROKE = { plain: 1.8, toned: 2.6 };
/** The process still points there, but no message can follow. */
const ACROSS_A_CUT = { opacity: 0.3 };
const LABEL = { height: 17, padding: 4, radius: 4, gap: 3, clearance: 10 };
/** Two pointers between the same processes each move this far off their route. */
const MUTUAL_OFFSET = 0.45;
/** A straight pointer needs two dots so far apart that each covers less than this share of it. */
const MAX_COVERED = 0.35;

export function drawPointers(
  pointers: readonly Pointer[],
  world: World,
  board: Board,
  occupied: Occupied,
): { readonly arrows: readonly Shape[]; readonly labels: readonly Shape[] } {
  const drawn = pointers.flatMap((pointer) => {
    const { from, to } = pointer;
    const isMutual = pointers.some((other) => other.from === to && other.to === from);
    const track = trackFor(pointer, board, isMutual);
    return track ? [{ ...pointer, track, points: fromCardToCard(track, from, to, board) }] : [];
  });
  const lines = drawn.map(({ points }) => points);
  const labels = drawn.flatMap(({ label, track, points }) => {
    const arrows = [...occupied.arrows, ...lines.filter((other) => other !== points)];
    const place = label === '' ? undefined : placeFor(label, track, { ...occupied, arrows });
    if (place === undefined) return [];
    return [
      rect(place, LABEL.radius, { fill: 'surface' }),
      text(label, centreOf(place), FONTS.label, 'muted', 'middle'),
    ];
  });
  occupied.arrows.push(...lines);
  const arrows = drawn.flatMap(({ from, to, points, tone }) =>
    drawArrow(points, tone ? TONE_HUES[tone] : 'muted', {
      strokeWidth: tone ? STROKE.toned : STROKE.plain,
      ...(isCut(world, from, to) && ACROSS_A_CUT),
    }),
  );
  return { arrows, labels };
}

function trackFor({ from, to }: Pointer, board: Board, isMutual: boolean): Track | undefined {
  const route = board.routes.get(pairKey(from, to));
  if (route === undefined) return undefined;
  if (isMutual) return trackOf(route, from, MUTUAL_OFFSET);
  // On a hash ring, messages bend inwards. A straight pointer stays clear of them.
  const [start, end] = [from, to].map((id) => board.circle?.dots.get(id));
  if (start && end) {
    const covered = (DOT_RADIUS + 2) / distance(start, end);
    if (covered < MAX_COVERED) return trackThrough([between(start, end, covered), between(end, start, covered)]);
  }
  return trackOf(route, from, 0);
}

function placeFor(label: string, track: Track, occupied: Occupied): Box | undefined {
  const size = { width: textWidth(label, FONTS.label) + 2 * LABEL.padding, height: LABEL.height };
  const places = [...placesOn(track, size), ...placesBeside(track, size, LABEL.gap)];
  return claimPlace(places, occupied, { margin: LABEL.clearance });
}
