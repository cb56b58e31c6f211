/** The cells of a row, with their named positions and their span. */
import * as strings from '#strings/scene.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { line, rect, type Shape, type TextShape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import type { CellContent, RowContent } from '../input/content.ts';
import { CELL, cellWidth, GAP, MAX_CELLS_SHOWN, ROW_HEIGHT, SMALL_LINE } from '../layout/row-size.ts';

/** Shared by vertically aligned rows, so that they all show the same range of cells. */
export interface CellRange {
  /** The number of cells in the longest row. */
  readonly length: number;
  /** The position to keep visible: the start of the last span. If undefined, the end of the row stays visible. */
  readonly focus: number | undefined;
}

/** Only spans in `partners` count: the rows of a card and of the cards that it exchanges messages with. */
export function cellRangeOf(rows: readonly RowContent[], partners = rows): CellRange {
  const starts = partners.flatMap((row) => (row.kind === 'cells' && row.span ? [row.span.from] : []));
  return {
    length: Math.max(0, ...rows.map((row) => (row.kind === 'cells' ? row.cells.length : 0))),
    focus: starts.length === 0 ? undefined : Math.max(...starts),
  };
}

/** The fraction of the visible cells that come after the focus. */
const AFTER_FOCUS = 0.6;

/** Replaces the count of hidden cells if that text would leave space for fewer than `FEWEST_CELLS`. */
const DOTS = '···';
const FEWEST_CELLS = 3;

/**
 * Draws the cells that fit, with counts of the hidden cells on either side. `pitch` makes the cells equally wide and
 * left-aligned. `labelX` is the x of the row's label; names of positions may extend left to it.
 */
export function drawCells(
  row: RowContent & { kind: 'cells' },
  box: Box,
  labelX: number,
  pitch: number | undefined,
  { length, focus } = cellRangeOf([row]),
): readonly Shape[] {
  const { cells, positions, span } = row;
  const widthOf = (cell: CellContent | undefined) =>
    Math.min(pitch ?? (cell === undefined ? 0 : cellWidth(cell)), box.width);
  const lastCells = Array.from({ length: FEWEST_CELLS }, (_, index) => widthOf(cells.at(-1 - index)) + CELL.gap);
  const wordsWidth = textWidth(strings.earlierCells(length), FONTS.label) * (focus === undefined ? 1 : 2);
  const hasWords = lastCells.reduce((sum, one) => sum + one, wordsWidth + CELL.gap) <= box.width;
  const counterOf = (say: (count: number) => string) => (count: number) =>
    count <= 0 ? '' : hasWords ? say(count) : DOTS;
  const earlier = counterOf(strings.earlierCells);
  const later = counterOf(strings.laterCells);
  const widthBetween = (first: number, end: number) =>
    Array.from({ length: end - first }, (_, index) => widthOf(cells[first + index]) + CELL.gap).reduce(
      (sum, one) => sum + one,
      counterWidth(earlier(first)) + counterWidth(later(length - end)) - CELL.gap,
    );
  const firstBefore = (end: number) => {
    let first = Math.max(0, end - MAX_CELLS_SHOWN);
    // Allow for floating-point error.
    while (first < end - 1 && widthBetween(first, end) > box.width + 0.01) first += 1;
    return first;
  };
  const fitting = length - firstBefore(length);
  // A counter takes the room of one cell, and the cell before the focus stays in view.
  const after = Math.max(1, Math.min(fitting * AFTER_FOCUS, fitting - 2));
  const end = focus === undefined ? length : clamp(Math.ceil(focus + after), fitting, length);
  const first = firstBefore(end);
  const hasCounters = widthBetween(first, end) <= box.width + 0.01;
  const before = hasCounters ? counterWidth(earlier(first)) : 0;
  const isAtLeft = pitch !== undefined || positions.length > 0 || span !== undefined;
  const start = isAtLeft ? box.x : box.x + box.width - widthBetween(first, end) + counterWidth(earlier(first)) - before;
  const { y } = centreOf(box);
  const edges = [start + before];
  const shapes = cells.slice(first, end).flatMap((cell) => {
    const x = edges.at(-1) ?? 0;
    edges.push(x + widthOf(cell) + CELL.gap);
    return drawCell(cell, { x, y: y - CELL.height / 2, width: widthOf(cell), height: CELL.height });
  });
  const counter = (words: string, x: number) =>
    hasCounters && words !== '' ? [text(words, { x, y }, FONTS.label, 'muted')] : [];
  const edgeAfter = (count: number) => {
    const place = clamp(count - first, 0, edges.length - 1);
    const [left = 0, right = left] = edges.slice(Math.floor(place));
    return left + (right - left) * (place % 1) - CELL.gap / 2;
  };
  return [
    ...counter(earlier(Math.min(first, cells.length)), start),
    ...shapes,
    ...counter(later(cells.length - end), (edges.at(-1) ?? 0) + CELL.gap),
    ...drawPositions(
      positions.map(([name, after]) => [name, edgeAfter(Math.round(after))]),
      box,
      labelX,
    ),
    ...(span === undefined ? [] : drawSpan(span.label ?? '', edgeAfter(span.from), edgeAfter(span.to), box)),
  ];
}

function counterWidth(words: string): number {
  return words === '' ? 0 : textWidth(words, FONTS.label) + 2 * CELL.gap;
}

/** Draws a frame with its label centred below. An empty span is a line, or is omitted if it has no label. */
function drawSpan(label: string, left: number, right: number, box: Box): readonly Shape[] {
  if (label === '' && right <= left) return [];
  const words = fitted(label, FONTS.strong, box.width);
  const half = textWidth(words, FONTS.strong) / 2;
  const x = clamp((left + right) / 2, box.x + half, box.x + box.width - half);
  return [
    rect({ x: left, y: box.y, width: Math.max(1, right - left), height: ROW_HEIGHT }, 4, {
      stroke: 'ink',
      strokeWidth: 2.5,
    }),
    text(words, { x, y: box.y + ROW_HEIGHT + SMALL_LINE / 2 }, FONTS.strong, 'ink', 'middle'),
  ];
}

function struck(words: TextShape): readonly Shape[] {
  const { x, width } = words.box;
  const { y } = centreOf(words.box);
  return [
    words,
    line(
      [
        { x: x - 1, y },
        { x: x + width + 1, y },
      ],
      { stroke: words.fill, strokeWidth: 1.2 },
    ),
  ];
}

function drawCell({ text: words, subscript = '', hue, style }: CellContent, box: Box): readonly Shape[] {
  const ink = style === 'solid' ? 'surface' : hue === 'epoch-0' ? 'ink' : hue;
  const small = fitted(subscript, FONTS.subscript, box.width / 2);
  const smallWidth = textWidth(small, FONTS.subscript);
  const shown = fitted(words, FONTS.value, box.width - CELL.padding - smallWidth);
  const { x, y } = centreOf(box);
  const label = text(shown, { x: x - smallWidth / 2, y }, FONTS.value, ink, 'middle');
  const after = small === '' ? [] : [text(small, { x: label.box.x + label.box.width, y: y + 3 }, FONTS.subscript, ink)];
  return [...inCell({ hue, style }, box, label), ...after];
}

export function inCell(
  { hue, style }: Pick<CellContent, 'hue' | 'style'>,
  box: Box,
  label: TextShape,
): readonly Shape[] {
  if (style === 'solid') return [rect(box, 5, { fill: hue }), label];
  if (style === 'dashed') return [rect(box, 5, { fill: 'surface', stroke: hue, dash: '4 3' }), label];
  return [rect(box, 5, { fill: soft(hue) }), ...(style === 'struck' ? struck(label) : [label])];
}

/**
 * Draws each named position as a line with its name to the right, or else to the left. A name that fits on neither side goes
 * below a shortened line.
 */
function drawPositions(
  positions: readonly (readonly [name: string, x: number])[],
  box: Box,
  labelX: number,
): readonly Shape[] {
  const places = [...new Set(positions.map(([, x]) => x))].sort((a, b) => a - b);
  const y = box.y + ROW_HEIGHT + SMALL_LINE / 2 - 2;
  let previousEnd = labelX - GAP;
  return places.flatMap((x, index) => {
    const name = positions.flatMap(([one, at]) => (at === x ? [one] : [])).join(', ');
    const left = previousEnd + 4;
    const right = (places[index + 1] ?? box.x + box.width + 4) - 4;
    const shown = fitted(name, FONTS.label, right - left);
    const width = textWidth(shown, FONTS.label);
    const beside = [x + 4, x - 4 - width].find((start) => start + width <= right && (start > x || start >= left));
    const start = beside ?? clamp(x - width / 2, left, right - width);
    previousEnd = Math.max(x, start + width);
    const ends = [
      { x, y: box.y + 1 },
      { x, y: beside === undefined ? box.y + ROW_HEIGHT : y + 6 },
    ];
    return [line(ends, { stroke: 'ink', strokeWidth: 2 }), text(shown, { x: start, y }, FONTS.label, 'ink')];
  });
}
