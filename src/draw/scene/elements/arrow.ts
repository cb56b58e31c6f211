/** Draws arrows between cards, and their labels. */
import {
  type Box,
  between,
  boxAt,
  distance,
  distanceToBox,
  nearestIn,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Color, Hue } from '../../colors.ts';
import { line, type Paint, path, pathThrough, rect, rounded, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { passesThrough, type Track, trackThrough, upTo } from '../../track.ts';
import { type Arrangement, PILL } from '../layout/arrangement.ts';

/** The arrangement, and the box that each card has now. */
export interface Board extends Arrangement {
  readonly boxes: ReadonlyMap<ProcessId, Box>;
}

/** The gap between an arrow's tip and its card. */
const CLEARANCE = 3;

/** The length taken by the arrowhead and its clearance. */
export function headRoom(strokeWidth: number): number {
  return 5 + 2.2 * strokeWidth + CLEARANCE;
}

export function drawCross({ x, y }: Point, arm: number, strokeWidth = 2.4): Shape {
  return path(`M${rounded(x - arm)} ${rounded(y - arm)}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`, {
    stroke: 'fault',
    strokeWidth,
  });
}

export function drawArrow(
  points: readonly Point[],
  color: Color,
  paint: Paint & { readonly strokeWidth: number },
): readonly Shape[] {
  const head = headOf(points, paint.strokeWidth);
  if (head === undefined) return [];
  const { shaft, tip, corners } = head;
  return [
    line(shaft, { ...paint, stroke: color, tip }),
    path(`${pathThrough(corners)}z`, { fill: color, opacity: paint.opacity ?? 1, isHead: true }),
  ];
}

/** undefined: the line is too short for a head. */
export function headOf(
  points: readonly Point[],
  strokeWidth: number,
): { readonly shaft: readonly Point[]; readonly tip: Point; readonly corners: readonly Point[] } | undefined {
  const track = trackThrough(points);
  const head = headRoom(strokeWidth) - CLEARANCE;
  if (track.length < head + CLEARANCE) return undefined;
  const shaft = upTo(track, 1 - (head + CLEARANCE) / track.length);
  const base = shaft.at(-1);
  const tip = upTo(track, 1 - CLEARANCE / track.length).at(-1);
  if (base === undefined || tip === undefined) return undefined;
  const dx = (tip.y - base.y) * 0.48;
  const dy = (base.x - tip.x) * 0.48;
  return { shaft, tip, corners: [tip, { x: base.x + dx, y: base.y + dy }, { x: base.x - dx, y: base.y - dy }] };
}

/** Extends a track from the cards' reserved boxes to their current edges. */
export function fromCardToCard({ points }: Track, from: ProcessId, to: ProcessId, board: Board): readonly Point[] {
  const way = [
    ...extensionToCard(from, points[0], points[1], board),
    ...points,
    ...extensionToCard(to, points.at(-1), points.at(-2), board),
  ];
  const straight = [...way.slice(0, 1), ...way.slice(-1)];
  if (points.length > 2 || way.length === 2) return way;
  return board.boxes.values().some((box) => passesThrough(straight, padded(box, -2))) ? way : straight;
}

function extensionToCard(
  id: ProcessId,
  end: Point | undefined,
  before: Point | undefined,
  { cards, boxes, circle }: Board,
): readonly Point[] {
  const reserved = cards.get(id)?.reserved;
  const box = boxes.get(id);
  if (end === undefined || before === undefined || reserved === undefined || box === undefined) return [];
  // On a hash ring most tracks end at a dot.
  const near = padded(reserved, circle === undefined ? 40 : 6);
  if (distanceToBox(end, box) < 2 || distanceToBox(end, near) > 0) return [];
  const step = 1 / (distance(before, end) || 1);
  for (let far = 1; ; far += 1) {
    const point = between(before, end, 1 + far * step);
    if (distanceToBox(point, box) < 1) return [point];
    if (distanceToBox(point, near) > 0 || far > 200) break;
  }
  return [nearestIn(box, end)];
}

export function pillSize(words: string): Size {
  return { width: textWidth(words, FONTS.strong) + 2 * PILL.padding, height: PILL.height };
}

/** Draws a label in a filled or hollow pill. */
export function drawPill(words: string, at: Point, hue: Hue, isHollow: boolean): readonly Shape[] {
  return [
    rect(boxAt(at, pillSize(words)), PILL.height / 2, { fill: isHollow ? 'surface' : hue, stroke: hue }),
    text(words, at, FONTS.strong, isHollow ? hue : 'surface', 'middle'),
  ];
}
