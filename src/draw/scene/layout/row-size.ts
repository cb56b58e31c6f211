/** Measures the contents of a card's rows, in px at scale 1. */
import * as strings from '#strings/scene.ts';
import { unreachable } from '../../../core/base/assert.ts';
import { FONTS, textWidth } from '../../text.ts';
import { type CellContent, NOTHING, type RowContent } from '../input/content.ts';

export const ROW_HEIGHT = 25;
/** The height of a label on its own line, and of the names of positions below cells. */
export const SMALL_LINE = 18;
export const GAP = 8;
export const CELL = { height: 21, padding: 6, gap: 3, least: 22, most: 170 };
export const PIP = { radius: 6, pitch: 15, most: 7 };
export const DISK_WIDTH = 15;
const LEVEL_WIDTH = 64;
/** Only this many cells at the end of a row are measured. No card fits more. */
export const MAX_CELLS_SHOWN = 40;

export function labelWidth({ label, stable }: RowContent): number {
  return textWidth(label, FONTS.label) + (stable ? DISK_WIDTH : 0);
}

export function cellWidth({ text, subscript = '' }: CellContent): number {
  const words = textWidth(text, FONTS.value) + textWidth(subscript, FONTS.subscript);
  return Math.min(CELL.most, Math.max(CELL.least, words + 2 * CELL.padding));
}

/** The row's width without its label. */
export function contentWidth(row: RowContent): number {
  switch (row.kind) {
    case 'value':
      return textWidth(row.text, FONTS.value);
    case 'cells':
      return Math.max(
        row.cells.slice(-MAX_CELLS_SHOWN).reduce((sum, cell) => sum + cellWidth(cell) + CELL.gap, -CELL.gap),
        ...row.positions.map(([name]) => textWidth(name, FONTS.label)),
      );
    case 'count':
      return pipsOf(row) * PIP.pitch + 3 + textWidth(strings.countOf(row.count, row.of), FONTS.strong);
    case 'level':
      return LEVEL_WIDTH;
    default:
      return unreachable(row);
  }
}

/** The number of dots for a count; 0 if there would be too many, so that only the numbers are shown. */
export function pipsOf({ of }: { readonly of: number }): number {
  return of > PIP.most ? 0 : Math.max(0, Math.floor(of));
}

/** The width of the arrow from an old value to the new one. */
export const CHANGE_ARROW = 24;

/** The row's previous value, or an empty string if it is not worth showing. */
export function oldText(before: RowContent, row: RowContent): string {
  const [old = '', now] = [before, row].map(singleText);
  const isOther = now === undefined || before.label !== row.label;
  return isOther || old === NOTHING || old === now || `${old}${now}`.includes('?') ? '' : old;
}

export function oldWidth(before: RowContent, row: RowContent): number {
  const old = oldText(before, row);
  return old === '' ? 0 : textWidth(old, FONTS.value) + CHANGE_ARROW;
}

export function singleText(row: RowContent): string | undefined {
  if (row.kind === 'value') return row.text;
  return row.kind === 'cells' && row.cells.length === 1 ? row.cells[0]?.text : undefined;
}
