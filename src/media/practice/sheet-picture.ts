/** The picture of an exam's question: tables of state, side by side as far as they fit, and the steps below them. */

import { type Box, centreOf } from '../../core/base/geometry.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Interval, StateCell, StateColumn, StateTable, StepList } from '../../core/questions/exam.ts';
import { hueNamedIn, hueOf, soft } from '../../draw/colors.ts';
import { type Block, LINE, paragraph } from '../../draw/diagram/diagram.ts';
import { drawStepList } from '../../draw/diagram/step-list.ts';
import { type Cell, table } from '../../draw/diagram/table.ts';
import { type Drawing, type Layer, layer } from '../../draw/drawing.ts';
import { rect, type Shape, text } from '../../draw/shapes.ts';
import { FONTS } from '../../draw/text.ts';
import { cellText } from '../../teach/practice/exam/cells.ts';

export interface SheetParts {
  readonly tables: readonly StateTable[];
  readonly list?: StepList | undefined;
  /** The number of the step that is lit. */
  readonly current?: number;
  /** Rows that differ from these are lit. */
  readonly before?: readonly StateTable[] | undefined;
}

const WIDTH = { wide: 716, narrow: 330 };
const GAP = 18;
const ENTRY = 22;

export function sheetPicture({ tables, list, current, before }: SheetParts, isWide: boolean): Drawing {
  const room = isWide ? WIDTH.wide : WIDTH.narrow;
  const layers: Layer[] = [];
  let corner = { x: 0, y: 0 };
  let size = { width: room, height: 0 };
  for (const [place, one] of tables.entries()) {
    const drawn = drawTable(one, room, before?.[place]);
    const title =
      one.title === undefined
        ? undefined
        : paragraph(one.title, Math.max(drawn.width, WIDTH.narrow), 'ink', FONTS.strong);
    const width = Math.max(drawn.width, title?.width ?? 0);
    if (corner.x > 0 && corner.x + width > room) corner = { x: 0, y: size.height + GAP };
    const top = corner.y + (title?.height ?? 0);
    layers.push(layer(title?.shapes ?? [], corner), layer(drawn.shapes, { x: corner.x, y: top }));
    size = { width: Math.max(size.width, width), height: Math.max(size.height, top + drawn.height + 1) };
    corner = { ...corner, x: corner.x + width + GAP };
  }
  if (list === undefined || list.steps.length === 0) return { ...size, layers };
  const steps = drawStepList(list, room, current);
  const y = size.height === 0 ? 0 : size.height + GAP;
  return { ...size, height: y + steps.height, layers: [...layers, layer(steps.shapes, { x: 0, y })] };
}

function drawTable({ columns, rows }: StateTable, room: number, before: StateTable | undefined): Block {
  return table(
    ['', ...columns.map(({ title }) => title)],
    rows.map((row) => ({
      cells: [row.name, ...columns.map(({ takes }, column) => drawCell(row.cells[column], takes))],
      isChosen: before?.rows.some((one) => isSame(one, row)) === false,
    })),
    room,
  );
}

function drawCell(cell: StateCell, takes: StateColumn['takes']): Cell {
  const words = cellText(cell, takes);
  if (typeof cell !== 'object') return [[words, hueNamedIn(words) ?? 'ink']];
  if ('from' in cell) return { words, draw: (box) => drawInterval(cell, box) };
  return cell.length === 0 ? '–' : { words, width: cell.length * ENTRY, draw: (box) => drawEntries(cell, box) };
}

function drawInterval({ from, to, of }: Interval, { x, y, width }: Box): readonly Shape[] {
  const bar = { x: x + (from / of) * width, y: y + 7, width: ((to - from) / of) * width, height: LINE - 6 };
  return [rect(bar, 3, { fill: 'accent-soft', stroke: 'accent' })];
}

function drawEntries(entries: readonly number[], { x, y }: Box): readonly Shape[] {
  return entries.flatMap((entry, place) => {
    const box = { x: x + place * ENTRY, y: y + 3, width: ENTRY - 2, height: LINE + 2 };
    const hue = hueOf(entry);
    return [
      rect(box, 4, { fill: soft(hue), stroke: hue }),
      text(String(entry), centreOf(box), FONTS.value, 'ink', 'middle'),
    ];
  });
}
