/** A row of cells in two lines: the texts as a ruler, and the subscripts in the cells, as for a log's indices and terms. */

import { type Box, boxAt } from '../../../core/base/geometry.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { Content, RowContent } from '../content.ts';
import { inCell } from '../marks/cells.ts';
import { CELL } from '../row-size.ts';

/** The columns, which all processes share. */
export interface CellTable {
  /** The label of the second line. */
  readonly name: string;
  readonly indent: number;
  readonly pitch: number;
  readonly width: number;
}

export const RULER_HEIGHT = 16;
const GAP = 5;
const MAX_COLUMNS = 6;

export function cellTableOf({ scene, cards }: Content): CellTable | undefined {
  const name = scene.crowd?.subscript;
  if (name === undefined) return undefined;
  const rows = cards.flatMap((card) => card.rows).filter((row) => row.kind === 'cells');
  if (rows.length === 0) return undefined;
  const shown = rows.map(({ cells }) => cells.slice(-MAX_COLUMNS));
  const widths = shown
    .flat()
    .flatMap((cell) => [cell.text, cell.subscript ?? ''].map((words) => textWidth(words, FONTS.value)));
  const indent =
    GAP + Math.max(...[name, ...rows.map(({ label }) => label)].map((words) => textWidth(words, FONTS.label)));
  const pitch = CELL.gap + Math.max(CELL.least, GAP + Math.max(0, ...widths));
  return { name, indent, pitch, width: indent + pitch * Math.max(...shown.map(({ length }) => length)) - CELL.gap };
}

export function drawCellTable(
  row: RowContent & { kind: 'cells' },
  { name, indent, pitch }: CellTable,
  box: Box,
): readonly Shape[] {
  const rulerY = box.y + RULER_HEIGHT / 2;
  const y = box.y + (box.height + RULER_HEIGHT) / 2;
  const columns = row.cells.slice(-MAX_COLUMNS).flatMap((cell, column) => {
    const x = box.x + indent + column * pitch + (pitch - CELL.gap) / 2;
    const place = boxAt({ x, y }, { width: pitch - CELL.gap, height: CELL.height });
    if (cell.text === '') return rect(place, 5, { stroke: 'muted', strokeWidth: 1, opacity: 0.25 });
    const words = text(
      cell.subscript ?? '',
      { x, y },
      FONTS.value,
      cell.style === 'solid' ? 'surface' : cell.hue,
      'middle',
    );
    return [text(cell.text, { x, y: rulerY }, FONTS.subscript, 'muted', 'middle'), ...inCell(cell, place, words)];
  });
  return [
    text(row.label, { x: box.x, y: rulerY }, FONTS.label, 'muted'),
    text(name, { x: box.x, y }, FONTS.label, 'muted'),
    ...columns,
  ];
}
