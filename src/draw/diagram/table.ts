/** A table. Its texts wrap where room is short, but no word is cut: then it is wider than asked. */

import { sum } from 'd3';
import { type Box, clamp } from '../../core/base/geometry.ts';
import type { Color } from '../colors.ts';
import { path, rect, type Shape, text } from '../shapes.ts';
import { FONTS, textWidth, widestOf, wordsOf, wrapped } from '../text.ts';
import { type Block, LINE } from './diagram.ts';

export interface TableRow {
  /** The first one names the row. */
  readonly cells: readonly Cell[];
  readonly isChosen?: boolean;
}

/** Texts below each other, or a small chart. One without a `width` stretches. */
export type Cell =
  string | readonly Entry[] | { readonly words: string; readonly width?: number; draw(box: Box): readonly Shape[] };
export type Entry = readonly [text: string, color: Color];

const PADDING = { x: 8, y: 4 };
const CHART_WIDTH = { least: 90, most: 240 };

export function table(columns: readonly string[], body: readonly TableRow[], room: number): Block {
  const rows: readonly TableRow[] = [{ cells: columns.map((title) => [[title, 'muted']]) }, ...body];
  const widths = columnWidths(
    columns.map((_, column) => rows.map(({ cells }) => cells[column] ?? '')),
    room - 2 * PADDING.x * columns.length,
  );
  const lefts = widths.map((_, column) => sum(widths.slice(0, column)) + (2 * column + 1) * PADDING.x);
  const width = sum(widths) + 2 * PADDING.x * columns.length;
  const shapes: Shape[] = [];
  let y = 0;
  for (const { cells, isChosen } of rows) {
    const lines = cells.map((cell, column) => {
      const font = column === 0 ? FONTS.strong : FONTS.label;
      return entriesOf(cell)
        .flatMap(([words, color]) => wrapped(words, font, widths[column] ?? 0).map((line): Entry => [line, color]))
        .map(([line, color], index) =>
          text(line, { x: lefts[column] ?? 0, y: y + PADDING.y + (index + 0.5) * LINE }, font, color),
        );
    });
    const height = Math.max(1, ...lines.map(({ length }) => length)) * LINE + 2 * PADDING.y;
    if (isChosen) shapes.push(rect({ x: 0, y, width, height }, 6, { fill: 'accent-soft' }));
    for (const [column, cell] of cells.entries())
      if (isChart(cell)) shapes.push(...cell.draw({ x: lefts[column] ?? 0, y, width: widths[column] ?? 0, height }));
    y += height;
    shapes.push(...lines.flat(), path(`M0 ${y}H${width}`, { stroke: 'line', strokeWidth: 1 }));
  }
  const spoken = (cell: Cell, column: number) =>
    `${columns[column]} ${
      isChart(cell)
        ? cell.words
        : entriesOf(cell)
            .map(([words]) => words)
            .join(', ')
    }`.trim();
  return { shapes, width, height: y, words: body.map(({ cells }) => `${cells.map(spoken).join('; ')}.`).join(' ') };
}

function columnWidths(columns: readonly (readonly Cell[])[], room: number): readonly number[] {
  const widest = (texts: readonly string[]) => widestOf(texts, FONTS.strong);
  const needs = columns.map((cells) => {
    const texts = cells.flatMap(entriesOf).map(([words]) => words);
    const charts = cells.filter(isChart);
    if (charts.some(({ width }) => width === undefined)) return CHART_WIDTH;
    // A blank is wider in the lighter font.
    const unwrapped = texts.map((one) => Math.ceil(textWidth(one, FONTS.label)));
    const fixed = charts.map(({ width = 0 }) => width);
    return {
      least: Math.max(widest(texts.flatMap(wordsOf)), ...fixed),
      most: Math.max(widest(texts), ...unwrapped, ...fixed),
    };
  });
  const share = clamp(
    (room - sum(needs, ({ least }) => least)) / (sum(needs, ({ least, most }) => most - least) || 1),
    0,
    1,
  );
  return needs.map(({ least, most }) => Math.floor(least + share * (most - least)));
}

function isChart(cell: Cell): cell is Extract<Cell, { words: string }> {
  return typeof cell !== 'string' && 'draw' in cell;
}

function entriesOf(cell: Cell): readonly Entry[] {
  return typeof cell === 'string' ? [[cell, 'ink']] : isChart(cell) ? [] : cell;
}
