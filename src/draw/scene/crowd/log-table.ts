/** The servers' logs beside the ring, aligned by position. */

import { range } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Scene } from '../../../core/scene/scene.ts';
import { type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import type { CardContent, CellContent, Content } from '../input/content.ts';
import { drawCell, TALL_CELL } from '../logs/cell.ts';
import type { CardNeeds } from '../needs/space-needs.ts';

export interface LogTable {
  readonly shapes: readonly Shape[];
  readonly rows: ReadonlyMap<ProcessId, DrawnCard['rows']>;
}

/** The height of a log, and of the ruler. */
export const LOG_HEIGHT = { least: 21, most: 44 };
const GAP = 4;
const CELL_WIDTH = { least: 54, most: 84 };
const WIDEST_NAME = 84;

/** The index of the row that the table shows, or −1. */
export function logRowOf({ crowd }: Scene, { isClient, rows }: CardNeeds): number {
  return crowd?.subscript === undefined || isClient ? -1 : rows.length - 1;
}

/** Logs that do not fit show their ends. `cellWidth`: what the run's widest cell needs. */
export function drawLogTable(
  { scene }: Content,
  servers: readonly CardContent[],
  cellWidth: number,
  area: Box,
): LogTable {
  const { first, subscript = '' } = scene.crowd ?? {};
  const title = servers[0]?.rows.at(-1)?.label ?? '';
  const height = Math.min(LOG_HEIGHT.most, (area.height - LOG_HEIGHT.least) / servers.length);
  const top = centreOf(area).y - (height * servers.length - LOG_HEIGHT.least) / 2;
  const names = [title, ...servers.map(({ name }) => name)].map((name) => textWidth(name, FONTS.strong));
  const nameWidth = Math.min(WIDEST_NAME, Math.max(...names));
  const left = area.x + nameWidth + 2 * GAP;
  const width = area.x + area.width - left;
  const isTall = height - GAP >= TALL_CELL;
  // A low cell has its subscript after its text, with the name's first letter: `x=1 t2`.
  const inLine = (cell: CellContent) =>
    isTall || cell.subscript === undefined
      ? cell
      : { ...cell, text: `${cell.text} ${subscript.charAt(0)}${cell.subscript}` };
  const needed = clamp(cellWidth, CELL_WIDTH.least, CELL_WIDTH.most) + (isTall ? GAP : 6 * GAP);
  const columns = range(Math.max(1, Math.floor(width / needed)));
  const pitch = width / columns.length;
  const hidden = Math.max(0, ...servers.map((card) => cellsOf(card).length - columns.length));
  const rulerY = top - LOG_HEIGHT.least / 2;
  const ruler = (first === undefined ? [] : columns).map((column) =>
    text(
      String((first ?? 1) + hidden + column),
      { x: left + (column + 0.5) * pitch - GAP / 2, y: rulerY },
      FONTS.label,
      'muted',
      'middle',
    ),
  );
  const boxOf = (index: number) => ({ x: left, y: top + index * height, width: width - GAP, height: height - GAP });
  const logs = servers.flatMap((card, index) => {
    const box = boxOf(index);
    const { y } = centreOf(box);
    const cells = cellsOf(card);
    const name = text(
      fitted(card.name, FONTS.strong, nameWidth),
      { x: area.x, y },
      FONTS.strong,
      card.fault ? 'fault' : 'ink',
    );
    if (cells.length <= hidden && (cells.length > 0 || (first ?? 1) > 1))
      return [
        name,
        text(
          cells.length > 0 && first !== undefined ? strings.endsAt(first + cells.length - 1) : strings.endsEarlier,
          { x: left, y },
          FONTS.label,
          'muted',
        ),
      ];
    const drawn = columns.flatMap((column) => {
      const cell = cells[hidden + column];
      return drawCell(
        cell && inLine(cell),
        { ...box, x: left + column * pitch, width: pitch - GAP },
        { prefix: `${subscript} ` },
      );
    });
    return [name, ...drawn];
  });
  return {
    shapes: [text(title, { x: area.x, y: rulerY }, FONTS.label, 'muted'), ...ruler, ...logs],
    rows: new Map(servers.map(({ id, rows }, index) => [id, [{ row: rows.length - 1, box: boxOf(index) }]])),
  };
}

export function cellsOf({ rows }: CardContent): readonly CellContent[] {
  const row = rows.at(-1);
  return row?.kind === 'cells' ? row.cells : [];
}
