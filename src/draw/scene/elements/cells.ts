import { group } from 'd3';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import { type Color, soft } from '../../colors.ts';
import { line, rect, type Shape, type TextShape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import type { CellContent, RowContent } from '../input/content.ts';
import { CELL, GAP, ROW_HEIGHT, SMALL_LINE } from '../layout/row-size.ts';
import { type CellRange, type Counter, cellRangeOf, layOutCells, xAfter } from './cell-layout.ts';

const CELL_RADIUS = 5;
const CELL_DASH = '4 3';
/** How far a subscript stands below its cell's text, px. */
const SUBSCRIPT_DROP = 3;
const STRIKE_WIDTH = 1.2;
const SPAN_RADIUS = 4;
const SPAN_FRAME = { stroke: 'ink', strokeWidth: 2.5 } as const;
const POSITION_LINE = { stroke: 'ink', strokeWidth: 2 } as const;
/** The space on each side of a position's name, and how far its line reaches below the name's middle, px. */
const NAME_GAP = 4;
const LINE_OVERHANG = 6;

interface CellsOptions {
  /** The x of the row's label. Names of positions may extend left to it. */
  readonly labelX?: number;
  /** Makes the cells equally wide and left-aligned. */
  readonly pitch?: number | undefined;
  readonly range?: CellRange | undefined;
}

/** Draws the cells that fit, with counts of the hidden cells on either side. */
export function drawCells(
  row: RowContent & { kind: 'cells' },
  box: Box,
  { labelX = box.x, pitch, range = cellRangeOf([row]) }: CellsOptions = {},
): readonly Shape[] {
  const { cells, positions, span } = row;
  const align = pitch !== undefined || positions.length > 0 || span !== undefined ? 'left' : 'right';
  const layout = layOutCells(cells, { ...range, box, pitch, align });
  const placed = positions.map(([name, after]) => ({ name, x: xAfter(layout, Math.round(after)) }));
  return [
    ...drawCounter(layout.earlier, box),
    ...layout.cells.flatMap((one) => drawCell(one.cell, one.box)),
    ...drawCounter(layout.later, box),
    ...drawPositions(placed, box, labelX),
    ...(span
      ? drawSpan(span.label ?? '', box, { left: xAfter(layout, span.from), right: xAfter(layout, span.to) })
      : []),
  ];
}

function drawCounter({ words, x }: Counter, box: Box): readonly Shape[] {
  return words === '' ? [] : [text(words, { x, y: centreOf(box).y }, FONTS.label, 'muted')];
}

function drawCell(cell: CellContent, box: Box): readonly Shape[] {
  const ink = inkOf(cell);
  const subscript = fitted(cell.subscript ?? '', FONTS.subscript, box.width / 2);
  const subscriptWidth = textWidth(subscript, FONTS.subscript);
  const words = fitted(cell.text, FONTS.value, box.width - CELL.padding - subscriptWidth);
  const { x, y } = centreOf(box);
  const label = text(words, { x: x - subscriptWidth / 2, y }, FONTS.value, ink, 'middle');
  const shapes = inCell(cell, box, label);
  if (subscript === '') return shapes;
  return [
    ...shapes,
    text(subscript, { x: label.box.x + label.box.width, y: y + SUBSCRIPT_DROP }, FONTS.subscript, ink),
  ];
}

function inkOf({ hue, style }: CellContent): Color {
  if (style === 'solid') return 'surface';
  return hue === 'epoch-0' ? 'ink' : hue;
}

/** Puts a label on the background of a cell. */
export function inCell(
  { hue, style }: Pick<CellContent, 'hue' | 'style'>,
  box: Box,
  label: TextShape,
): readonly Shape[] {
  if (style === 'solid') return [rect(box, CELL_RADIUS, { fill: hue }), label];
  if (style === 'dashed') return [rect(box, CELL_RADIUS, { fill: 'surface', stroke: hue, dash: CELL_DASH }), label];
  return [rect(box, CELL_RADIUS, { fill: soft(hue) }), label, ...(style === 'struck' ? [strikeThrough(label)] : [])];
}

function strikeThrough({ box, fill }: TextShape): Shape {
  const ends = [box.x - 1, box.x + box.width + 1].map((x) => ({ x, y: centreOf(box).y }));
  return line(ends, { stroke: fill, strokeWidth: STRIKE_WIDTH });
}

interface Extent {
  readonly left: number;
  readonly right: number;
}

/** Draws a frame with its label centred below. An empty span is a line, or is omitted if it has no label. */
function drawSpan(label: string, box: Box, { left, right }: Extent): readonly Shape[] {
  if (label === '' && right <= left) return [];
  const words = fitted(label, FONTS.strong, box.width);
  const half = textWidth(words, FONTS.strong) / 2;
  const x = clamp((left + right) / 2, box.x + half, box.x + box.width - half);
  return [
    rect({ x: left, y: box.y, width: Math.max(1, right - left), height: ROW_HEIGHT }, SPAN_RADIUS, SPAN_FRAME),
    text(words, { x, y: box.y + ROW_HEIGHT + SMALL_LINE / 2 }, FONTS.strong, 'ink', 'middle'),
  ];
}

interface PlacedPosition {
  readonly name: string;
  readonly x: number;
}

/** Positions at the same x share a line. Each name stays between the name before it and the next line. */
function drawPositions(positions: readonly PlacedPosition[], box: Box, labelX: number): readonly Shape[] {
  const byX = group(positions, ({ x }) => x);
  const merged = [...byX].map(([x, same]) => ({ x, name: same.map(({ name }) => name).join(', ') }));
  merged.sort((a, b) => a.x - b.x);
  let previousEnd = labelX - GAP;
  return merged.flatMap((position, index) => {
    const next = merged[index + 1]?.x ?? box.x + box.width + NAME_GAP;
    const [rule, label] = drawPosition(position, box, { left: previousEnd + NAME_GAP, right: next - NAME_GAP });
    previousEnd = Math.max(position.x, label.box.x + label.box.width);
    return [rule, label];
  });
}

/** A line with its name to the right, or else to the left. A name that fits on neither side goes below a shorter line. */
function drawPosition({ name, x }: PlacedPosition, box: Box, { left, right }: Extent): readonly [Shape, TextShape] {
  const words = fitted(name, FONTS.label, right - left);
  const width = textWidth(words, FONTS.label);
  const beside = [x + NAME_GAP, x - NAME_GAP - width].find(
    (start) => start + width <= right && (start > x || start >= left),
  );
  const at = { x: beside ?? clamp(x - width / 2, left, right - width), y: box.y + ROW_HEIGHT + SMALL_LINE / 2 - 2 };
  const bottom = beside === undefined ? box.y + ROW_HEIGHT : at.y + LINE_OVERHANG;
  const ends = [box.y + 1, bottom].map((y) => ({ x, y }));
  return [line(ends, POSITION_LINE), text(words, at, FONTS.label, 'ink')];
}
