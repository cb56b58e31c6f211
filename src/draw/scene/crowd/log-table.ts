/** The servers' logs beside the ring, aligned by position. */

import { range } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Scene } from '../../../core/scene/scene.ts';
import type { Color } from '../../colors.ts';
import { line, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth, widestOf } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { inTwoLines } from '../elements/focus-labels.ts';
import type { CardContent, CellContent, Content } from '../input/content.ts';
import { drawCell, TALL_CELL } from '../logs/cell.ts';
import type { CardNeeds, Largest } from '../needs/space-needs.ts';

export type LogMeasures = {
  /** Of the widest entry of a log. */
  readonly cellWidth: number;
  /** The number of cells in the longest log. */
  readonly logLength: number;
};

export interface LogTable {
  readonly shapes: readonly Shape[];
  readonly rows: ReadonlyMap<ProcessId, DrawnCard['rows']>;
}

/** The height of a log, and of the ruler. */
const LOG_HEIGHT = { least: 21, most: 44 };
const GAP = 4;
const CELL_WIDTH = { least: 54, most: 84 };
const WIDE_CELL = 112;
/** The width for each server in the row of last entries, with its share of the title. */
const NARROWEST_LAST = 48;
const WIDEST_NAME = 84;
/** So many columns always show the end of the longest log. */
const LATEST_COLUMNS = 2;
const BREAK = { stroke: 'muted', strokeWidth: 1, dash: '2 3' } as const;

/** The index of the row that the table shows, or −1. */
export function logRowOf({ crowd }: Scene, { isClient, rows }: CardNeeds): number {
  return crowd?.subscript === undefined || isClient ? -1 : rows.length - 1;
}

/** The height for a row each and the ruler, or else for the last entries alone, if `width` has room for them. */
export function tableHeights(servers: number, width: number): readonly number[] {
  const lastEntries = width >= servers * NARROWEST_LAST ? [2 * LOG_HEIGHT.least] : [];
  return [(servers + 1) * LOG_HEIGHT.least, ...lastEntries];
}

/** Logs that do not fit show their ends. */
export function drawLogTable(
  { scene }: Content,
  servers: readonly CardContent[],
  largest: Largest<LogMeasures>,
  area: Box,
): LogTable {
  const { first, subscript = '' } = scene.crowd ?? {};
  if (area.height < (servers.length + 1) * LOG_HEIGHT.least)
    return drawLastEntries(servers, subscript, largest('cellWidth'), area);
  const title = servers[0]?.rows.at(-1)?.label ?? '';
  const height = Math.min(LOG_HEIGHT.most, (area.height - LOG_HEIGHT.least) / servers.length);
  const top = centreOf(area).y - (height * servers.length - LOG_HEIGHT.least) / 2;
  const names = [title, ...servers.map(({ name }) => name)].map((name) => textWidth(name, FONTS.strong));
  const nameWidth = Math.min(WIDEST_NAME, Math.max(...names));
  const left = area.x + nameWidth + 2 * GAP;
  const width = area.x + area.width - left;
  const isTall = height - GAP >= TALL_CELL;
  const needed = clamp(largest('cellWidth'), CELL_WIDTH.least, CELL_WIDTH.most) + (isTall ? GAP : 6 * GAP);
  // Columns that the run never fills leave their width to the others.
  const count = Math.max(
    1,
    Math.min(Math.floor(width / needed), Math.max(largest('logLength'), Math.floor(width / WIDE_CELL))),
  );
  const pitch = width / count;
  const columns = placesInView(servers.map(cellsOf), count);
  const body = { x: left, y: top, width, height: height * servers.length - GAP };
  const boxOf = (index: number) => ({ x: left, y: top + index * height, width: width - GAP, height: height - GAP });
  const logs = servers.flatMap((card, index) => {
    const box = boxOf(index);
    const { y } = centreOf(box);
    const cells = cellsOf(card);
    const name = text(fitted(card.name, FONTS.strong, nameWidth), { x: area.x, y }, FONTS.strong, inkOf(card));
    if (cells.length <= (columns[0] ?? 0) && (cells.length > 0 || (first ?? 1) > 1)) {
      const end = cells.length > 0 && first !== undefined ? first + cells.length - 1 : undefined;
      return [name, text(end ? strings.endsAt(end) : strings.endsEarlier, { x: left, y }, FONTS.label, 'muted')];
    }
    if (columns.length === 0) return [name, text(strings.emptyLog, { x: left, y }, FONTS.label, 'muted')];
    const drawn = columns.flatMap((place, column) =>
      drawEntry(
        cells[place],
        { ...box, x: left + column * pitch, width: pitch - GAP },
        subscript,
        largest('cellWidth'),
      ),
    );
    return [name, ...drawn];
  });
  return {
    shapes: [
      text(title, { x: area.x, y: top - LOG_HEIGHT.least / 2 }, FONTS.label, 'muted'),
      ...drawRuler(columns, first, body, pitch),
      ...logs,
    ],
    rows: new Map(servers.map(({ id, rows }, index) => [id, [{ row: rows.length - 1, box: boxOf(index) }]])),
  };
}

/** One row, with each log's last entry below the server's name. */
function drawLastEntries(servers: readonly CardContent[], subscript: string, widest: number, area: Box): LogTable {
  const lineAt = (index: number) => area.y + (index + 0.5) * LOG_HEIGHT.least;
  const words = inTwoLines(strings.lastEntry, FONTS.label);
  const titleWidth = widestOf(words, FONTS.label) + GAP;
  const pitch = Math.min((area.width - titleWidth) / servers.length, WIDE_CELL);
  const gap = pitch < CELL_WIDTH.least ? GAP / 2 : GAP;
  const boxOf = (index: number) => ({
    x: area.x + titleWidth + index * pitch + gap,
    y: area.y + LOG_HEIGHT.least,
    width: pitch - gap,
    height: LOG_HEIGHT.least,
  });
  const entries = servers.flatMap((card, index) => {
    const box = boxOf(index);
    const at = { x: centreOf(box).x, y: lineAt(0) };
    const name = text(fitted(card.name, FONTS.strong, box.width), at, FONTS.strong, inkOf(card), 'middle');
    return [name, ...drawEntry(cellsOf(card).at(-1), box, subscript, widest)];
  });
  return {
    shapes: [
      ...words.map((one, index) => text(one, { x: area.x, y: lineAt(index) }, FONTS.label, 'muted')),
      ...entries,
    ],
    rows: new Map(servers.map(({ id, rows }, index) => [id, [{ row: rows.length - 1, box: boxOf(index) }]])),
  };
}

/**
 * The places of the cells that up to `count` columns show: the latest ones, and the ends of shorter logs. An end that is not
 * committed comes first, since a leader that is cut off may have just written it.
 */
function placesInView(logs: readonly (readonly CellContent[])[], count: number): readonly number[] {
  const longest = Math.max(0, ...logs.map(({ length }) => length));
  const latest = range(Math.max(0, longest - count), longest).reverse();
  const isOpen = (cells: readonly CellContent[]) => Number(cells.at(-1)?.style === 'dashed');
  const ends = logs
    .filter(({ length }) => length > 0)
    .sort((a, b) => isOpen(b) - isOpen(a) || b.length - a.length)
    .map(({ length }) => length - 1);
  return [...new Set([...latest.slice(0, LATEST_COLUMNS), ...ends, ...latest])].slice(0, count).sort((a, b) => a - b);
}

/** The columns' positions, and a break where some are left out. `body`: the box of all cells. */
function drawRuler(columns: readonly number[], first: number | undefined, body: Box, pitch: number): readonly Shape[] {
  const y = body.y - LOG_HEIGHT.least / 2;
  return columns.flatMap((place, column) => {
    const x = body.x + column * pitch - GAP / 2;
    const number = first === undefined ? '' : String(first + place);
    const label = text(number, { x: x + pitch / 2, y }, FONTS.label, 'muted', 'middle');
    if (place <= (columns[column - 1] ?? place) + 1) return [label];
    const ends = [body.y, body.y + body.height].map((end) => ({ x, y: end }));
    return [label, text('···', { x, y }, FONTS.label, 'muted', 'middle'), line(ends, BREAK)];
  });
}

/** A low cell has as much of its subscript after its text as fits: `x=1, term 2`, `x=1 t2` or `x=1`. */
function drawEntry(cell: CellContent | undefined, box: Box, name: string, widest: number): readonly Shape[] {
  if (cell?.subscript === undefined || box.height >= TALL_CELL) return drawCell(cell, box, { prefix: `${name} ` });
  const { text: words, subscript } = cell;
  // All cells have one notation, so the widest text and the widest digit decide.
  const fits = (ending: string) => widest + textWidth(ending, FONTS.strong) <= box.width + GAP;
  const initial = name.charAt(0);
  const short = fits(` ${initial}${'0'.repeat(subscript.length)}`) ? ` ${initial}${subscript}` : '';
  const ending = fits(`, ${name} 00`) ? `, ${name} ${subscript}` : short;
  return drawCell({ ...cell, text: words + ending }, box);
}

function inkOf({ fault }: CardContent): Color {
  return fault ? 'fault' : 'ink';
}

export function cellsOf({ rows }: CardContent): readonly CellContent[] {
  const row = rows.at(-1);
  return row?.kind === 'cells' ? row.cells : [];
}
