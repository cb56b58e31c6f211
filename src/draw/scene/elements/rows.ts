/** One row of a card: its label, and a value, cells, a count (dots) or a level (a progress bar). */

import { type Box, centreOf, type Point } from '../../../core/base/geometry.ts';
import type { Hue } from '../../colors.ts';
import { path, rect, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted } from '../../text.ts';
import { NOTHING, type RowContent } from '../input/content.ts';
import { type CardSize, PADDING, type RowPlace } from '../layout/card-size.ts';
import {
  CHANGE_ARROW,
  contentWidth,
  DISK_WIDTH,
  GAP,
  labelWidth,
  oldText,
  oldWidth,
  ROW_HEIGHT,
  SMALL_LINE,
} from '../layout/row-size.ts';
import { drawArrow } from './arrow.ts';
import type { CellRange } from './cell-layout.ts';
import { drawCells } from './cells.ts';
import { drawGauge } from './gauge.ts';

export interface RowDrawing {
  readonly row: RowContent;
  /** The previous content, if the row has just changed. */
  readonly before: RowContent | undefined;
  readonly place: RowPlace;
  readonly size: CardSize;
  readonly card: Box;
  readonly hue: Hue;
  /** Shared with the same row of the other `wide` cards, so that their cells line up. */
  readonly cellRange: CellRange | undefined;
}

export function drawRow(drawing: RowDrawing): readonly Shape[] {
  const { row, before, place, size, card } = drawing;
  const whole = rowBox(place, size, card);
  const inner = { ...whole, x: whole.x - 1 + PADDING, width: whole.width + 2 - 2 * PADDING, height: ROW_HEIGHT };
  const indent = size.grid?.label ?? (place.label === 'beside' ? indentOf(row, inner.width) : 0);
  const y = inner.y + (place.label === 'above' ? SMALL_LINE - 2 : 0);
  const box = { ...inner, x: inner.x + indent, y, width: inner.width - indent };
  const labelAt = { x: inner.x, y: inner.y + (place.label === 'above' ? SMALL_LINE / 2 + 1 : ROW_HEIGHT / 2) };
  return [
    ...(before === undefined
      ? []
      : [rect({ ...whole, x: whole.x + 2, width: whole.width - 4 }, 5, { fill: 'accent-soft' })]),
    ...(place.label === 'above' || indent > 0 ? drawLabel(row, labelAt, indent > 0 ? indent - GAP : inner.width) : []),
    ...drawContent(drawing, box, inner.x),
    ...(before === undefined || size.detail === 'wide' ? [] : drawOld(before, row, box)),
  ];
}

/** A label is not shortened to less, px. */
const SHORTEST_LABEL = 40;

/** In a row that is too narrow for both, the label gives way to the value. */
function indentOf(row: RowContent, width: number): number {
  const label = labelWidth(row);
  const left = width - GAP - contentWidth(row.kind === 'cells' ? { ...row, cells: row.cells.slice(-1) } : row);
  return label === 0 || left < Math.min(label, SHORTEST_LABEL) ? 0 : Math.min(label, left) + GAP;
}

export function rowBox(place: RowPlace, size: CardSize, card: Box): Box {
  const left = card.x + (size.detail === 'wide' || size.detail === 'line' ? size.head.width : 0);
  return { x: left + 1, y: card.y + place.y, width: card.x + card.width - left - 2, height: place.height };
}

function drawLabel({ label, stable }: RowContent, at: Point, width: number): readonly Shape[] {
  const words = text(fitted(label, FONTS.label, width - (stable ? DISK_WIDTH : 0)), at, FONTS.label, 'muted');
  return stable ? [words, drawDisk({ x: at.x + words.box.width + 9.5, y: at.y })] : [words];
}

export function drawDisk({ x, y }: Point): Shape {
  const disk = `M${x - 5} ${y - 4}a5 2 0 0 1 10 0a5 2 0 0 1 -10 0v8a5 2 0 0 0 10 0v-8`;
  return path(disk, { stroke: 'muted', strokeWidth: 1.2 });
}

/** Right-aligned in `box`, or left-aligned on a `wide` card, whose name is left of its rows. */
function drawContent({ row, before, size, hue, cellRange }: RowDrawing, box: Box, labelX: number): readonly Shape[] {
  const width = Math.min(contentWidth(row), box.width);
  const at = { x: size.detail === 'wide' ? box.x : box.x + box.width - width, y: centreOf(box).y };
  switch (row.kind) {
    case 'value':
      return [
        text(
          fitted(row.text, FONTS.value, box.width),
          at,
          FONTS.value,
          row.text === NOTHING ? 'muted' : before ? 'accent' : 'ink',
        ),
      ];
    case 'cells':
      return drawCells(size.detail === 'line' ? { ...row, positions: [], span: undefined } : row, box, {
        labelX,
        pitch: size.grid?.cell,
        range: size.grid && cellRange,
      });
    default:
      return drawGauge(row, { ...box, x: at.x, width }, hue);
  }
}

/** Draws the old value with an arrow to the new one, if it fits. */
function drawOld(before: RowContent, row: RowContent, box: Box): readonly Shape[] {
  const old = oldText(before, row);
  const end = box.x + box.width - contentWidth(row);
  const { y } = centreOf(box);
  const x = end - oldWidth(before, row);
  if (old === '' || x < box.x - 0.01) return [];
  const arrow = [end - CHANGE_ARROW + 5, end - 1].map((at) => ({ x: at, y }));
  return [text(old, { x, y }, FONTS.value, 'muted'), ...drawArrow(arrow, 'accent', { strokeWidth: 1.3 })];
}
