/** What is placed so far, and whether something more fits. Time runs along x. */

import { type Box, overlaps, padded } from '../../../core/base/geometry.ts';
import { passesThrough } from '../../track.ts';
import type { Route } from './routes.ts';

/** A dot, a cross, or a dot's label. */
export interface Piece {
  box: Box;
  /** Set on a dot itself, which its own arrows may touch. */
  readonly dot?: number | undefined;
  /** Where a label can step aside to. */
  readonly places?: readonly Box[];
}

export interface Board {
  readonly pieces: readonly Piece[];
  /** No piece may lie on them. */
  readonly lines: readonly Route[];
}

/** Between two pieces, along time. */
const GAP = 4;
const ALONG = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];

/** The part that reaches beyond `x`. */
export function boardFrom({ pieces, lines }: Board, x: number): Board {
  return {
    pieces: pieces.filter(({ box }) => box.x + box.width + GAP >= x),
    lines: lines.filter((points) => (points.at(-1)?.x ?? 0) >= x),
  };
}

export function isFree({ pieces, lines }: Board, box: Box, except?: Piece): boolean {
  const wider = { x: box.x - GAP, y: box.y, width: box.width + 2 * GAP, height: box.height };
  return (
    !pieces.some((one) => one !== except && overlaps(wider, one.box)) && !lines.some((one) => passesThrough(one, box))
  );
}

export function blocks({ box, dot }: Piece, route: Route, from: number): boolean {
  return dot !== from && passesThrough(route, box);
}

/** Moves labels to free places on the board, and says whether all found one. If not, none moves. */
export function stepAside(labels: readonly Piece[], board: Board): boolean {
  const before = labels.map(({ box }) => box);
  const haveMoved = labels.every((label) => {
    const place = label.places?.find((box) => isFree(board, box, label) && dotsBeside(box, board) <= 1);
    label.box = place ?? label.box;
    return place !== undefined;
  });
  if (!haveMoved) for (const [index, label] of labels.entries()) label.box = before[index] ?? label.box;
  return haveMoved;
}

/** Moves the labels that are in the way of something new, if all of them can. */
export function stepAsideFor(added: Board, board: Board): void {
  const inTheWay = board.pieces.filter(({ box, places }) => places && !isFree(added, box));
  stepAside(inTheWay, { pieces: [...board.pieces, ...added.pieces], lines: [...board.lines, ...added.lines] });
}

/** Beside a second dot, a label could be taken for that one's. */
function dotsBeside(label: Box, { pieces }: Board): number {
  const around = padded(label, GAP);
  return pieces.filter(({ dot, box }) => dot !== undefined && overlaps(around, box)).length;
}

/** Moves a bar's label to the free place that is nearest to its middle, if there is one. */
export function moveAlong(label: Piece, [from, to]: readonly [number, number], board: Board): void {
  const places = ALONG.flatMap(
    (share) => label.places?.map((box) => ({ ...box, x: from + share * (to - from) - box.width / 2 })) ?? [],
  );
  label.box = places.find((box) => isFree(board, box, label)) ?? label.box;
}
