/** One entry of a log, and the named positions between entries. */

import { type Box, centreOf, clamp, type Point } from '../../../core/base/geometry.ts';
import type { Span } from '../../../core/scene/scene.ts';
import { soft } from '../../colors.ts';
import { line, path, rect, rounded, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import type { CardContent, CellContent, NamedPosition } from '../input/content.ts';

const PADDING = 10;
const WIDEST = 160;
const RADIUS = 6;
/** The minimum height of a cell with two lines. */
export const TALL_CELL = 32;

interface CellLook {
  /** The entry has just changed. An outline shows this, so that equal entries keep equal colours. */
  readonly isNew?: boolean;
  readonly fontSize?: number;
  /** Written before the subscript. In a narrow cell only its first letter is, so that the subscript is not cut off. */
  readonly prefix?: string;
}

/** A card's first row is its log. */
export function logOf(card: CardContent | undefined): {
  readonly cells: readonly CellContent[];
  readonly positions: readonly NamedPosition[];
  readonly span?: Span | undefined;
} {
  const row = card?.rows[0];
  return row?.kind === 'cells' ? row : { cells: [], positions: [] };
}

export function narrowestCell({ text: words, subscript = '' }: CellContent): number {
  return clamp(Math.max(textWidth(words, FONTS.strong), textWidth(subscript, FONTS.label)) + PADDING, 20, WIDEST);
}

export function drawCell(cell: CellContent | undefined, box: Box, look: CellLook = {}): readonly Shape[] {
  if (cell === undefined || (cell.text === '' && cell.style === undefined))
    return [rect(box, RADIUS, { stroke: 'muted', opacity: 0.2, strokeWidth: 1 })];
  const { isNew = false, fontSize = FONTS.strong.size, prefix = '' } = look;
  const { style, subscript } = cell;
  const hue = isNew && cell.hue === 'epoch-0' ? 'accent' : cell.hue;
  const ink = hue === 'epoch-0' ? 'ink' : hue;
  const font = { ...FONTS.strong, size: fontSize };
  const { x, y } = centreOf(box);
  const hasRoom = textWidth(prefix + subscript, FONTS.label) <= box.width;
  const name = hasRoom ? prefix : prefix.charAt(0).trim();
  const second = subscript !== undefined && box.height >= TALL_CELL ? name + subscript : '';
  const label = text(fitted(cell.text, font, box.width), { x, y: second ? y - 7.5 : y }, font, ink, 'middle');
  const below = { x, y: y + fontSize / 2 + 0.5 };
  const slash = [
    { x: Math.max(box.x + 2, label.box.x - 6), y: label.box.y + 0.85 * fontSize },
    { x: Math.min(box.x + box.width - 2, label.box.x + label.box.width + 6), y: label.box.y + 0.25 * fontSize },
  ];
  return [
    style === 'dashed'
      ? rect(box, RADIUS, { fill: 'surface', stroke: hue, strokeWidth: isNew ? 2.2 : 1.4, dash: '5 4' })
      : rect(box, RADIUS, { fill: soft(hue), stroke: isNew ? hue : undefined, strokeWidth: 2.2 }),
    label,
    ...(second ? [text(fitted(second, FONTS.label, box.width), below, FONTS.label, ink, 'middle')] : []),
    ...(style === 'struck' ? [line(slash, { stroke: hue, strokeWidth: 1.3 })] : []),
  ];
}

/** A triangle. Kinds alternate between pointing up and down; the third and fourth are hollow. */
export function drawPosition({ x, y }: Point, kind: number): Shape {
  const tip = kind % 2 === 0 ? -4 : 4;
  return path(`M${rounded(x)} ${rounded(y + tip)}l5 ${-2 * tip}h-10z`, {
    fill: kind < 2 ? 'ink' : 'surface',
    stroke: 'ink',
    strokeWidth: 1,
  });
}
