/** Chooses the cells of a row that fit, and places them between the counters of the hidden ones. */

import { range, sum } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { CellContent, RowContent } from '../input/content.ts';
import { CELL, cellWidth, MAX_CELLS_SHOWN } from '../layout/row-size.ts';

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
/** Allows for floating-point error, px. */
const TOLERANCE = 0.01;

interface LayoutOptions extends CellRange {
  readonly box: Box;
  /** The width of every cell. If undefined, each is as wide as its text. */
  readonly pitch: number | undefined;
  readonly align: 'left' | 'right';
}

export interface CellLayout {
  /** The index of the first visible cell. */
  readonly first: number;
  readonly cells: readonly { readonly cell: CellContent; readonly box: Box }[];
  /** The x at which each visible cell begins, and at which one more would. */
  readonly edges: readonly number[];
  readonly earlier: Counter;
  readonly later: Counter;
}

/** Says how many cells are hidden on one side. Its words may be empty. */
export interface Counter {
  readonly words: string;
  readonly x: number;
}

interface Row extends LayoutOptions {
  readonly cells: readonly CellContent[];
  /** The counters have words instead of dots. */
  readonly hasWords: boolean;
}

export function layOutCells(cells: readonly CellContent[], options: LayoutOptions): CellLayout {
  const { box, align } = options;
  const row = { ...options, cells, hasWords: hasSpaceForWords(cells, options) };
  const end = visibleEnd(row);
  const first = firstVisible(row, end);
  const width = widthBetween(row, first, end);
  const hasCounters = width <= box.width + TOLERANCE;
  const earlierWidth = counterWidth(counterWords(row, strings.earlierCells, first));
  const indent = hasCounters ? earlierWidth : 0;
  const start = align === 'left' ? box.x : box.x + box.width - width + earlierWidth - indent;
  const placed = placeCells(cells.slice(first, end), start + indent, options);
  const earlier = counterWords(row, strings.earlierCells, hasCounters ? Math.min(first, cells.length) : 0);
  const later = counterWords(row, strings.laterCells, hasCounters ? cells.length - end : 0);
  return {
    ...placed,
    first,
    earlier: { words: earlier, x: start },
    later: { words: later, x: (placed.edges.at(-1) ?? 0) + CELL.gap },
  };
}

/** The x of the gap after `count` cells, or of the nearest visible gap. A fraction lies inside a cell. */
export function xAfter({ first, edges }: CellLayout, count: number): number {
  const place = clamp(count - first, 0, edges.length - 1);
  const [left = 0, right = left] = edges.slice(Math.floor(place));
  return left + (right - left) * (place % 1) - CELL.gap / 2;
}

function placeCells(visible: readonly CellContent[], start: number, options: LayoutOptions) {
  const y = centreOf(options.box).y - CELL.height / 2;
  const edges = [start];
  const cells = visible.map((cell) => {
    const box = { x: edges.at(-1) ?? 0, y, width: widthOf(cell, options), height: CELL.height };
    edges.push(box.x + box.width + CELL.gap);
    return { cell, box };
  });
  return { cells, edges };
}

function hasSpaceForWords(cells: readonly CellContent[], options: LayoutOptions): boolean {
  const counters = options.focus === undefined ? 1 : 2;
  const words = counters * textWidth(strings.earlierCells(options.length), FONTS.label);
  const lastCells = range(FEWEST_CELLS).map((back) => widthOf(cells.at(-1 - back), options) + CELL.gap);
  return sum([words + CELL.gap, ...lastCells]) <= options.box.width;
}

/** The index after the last visible cell. */
function visibleEnd(row: Row): number {
  const { length, focus } = row;
  if (focus === undefined) return length;
  const fitting = length - firstVisible(row, length);
  // A counter takes the room of one cell, and the cell before the focus stays in view.
  const after = Math.max(1, Math.min(fitting * AFTER_FOCUS, fitting - 2));
  return clamp(Math.ceil(focus + after), fitting, length);
}

/** One cell is visible even if it does not fit. */
function firstVisible(row: Row, end: number): number {
  let first = Math.max(0, end - MAX_CELLS_SHOWN);
  while (first < end - 1 && widthBetween(row, first, end) > row.box.width + TOLERANCE) first += 1;
  return first;
}

/** Includes the counters on both sides. */
function widthBetween(row: Row, first: number, end: number): number {
  const earlier = counterWidth(counterWords(row, strings.earlierCells, first));
  const later = counterWidth(counterWords(row, strings.laterCells, row.length - end));
  const cells = range(first, end).map((index) => widthOf(row.cells[index], row) + CELL.gap);
  return sum([earlier + later - CELL.gap, ...cells]);
}

function widthOf(cell: CellContent | undefined, { pitch, box }: LayoutOptions): number {
  return Math.min(pitch ?? (cell === undefined ? 0 : cellWidth(cell)), box.width);
}

function counterWords({ hasWords }: Row, say: (count: number) => string, count: number): string {
  if (count <= 0) return '';
  return hasWords ? say(count) : DOTS;
}

function counterWidth(words: string): number {
  return words === '' ? 0 : textWidth(words, FONTS.label) + 2 * CELL.gap;
}
