/** Draws a plot's processes as tiles, at the start of their lanes or in a row above the plot. */

import { type Box, centreOf, type Size } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { type Font, fitted, textWidth } from '../../text.ts';
import { type CardContent, type Content, FAULT_WORDS } from '../content.ts';
import { drawArrow } from '../marks/arrow.ts';
import type { CardMark } from '../marks/card.ts';
import type { Largest } from '../room.ts';
import type { PlotMeasures } from './scale.ts';

export const MARGIN = 12;
const GAP = 6;
/** Widths are measured in this font, and scaled. */
const UNIT: Font = { family: 'words', size: 100, weight: 650 };

export function widthInEms(words: string): number {
  return textWidth(words, UNIT) / UNIT.size;
}

export function detailOf({ fault, role }: CardContent): string {
  return fault === undefined ? role : FAULT_WORDS[fault];
}

/** The role stands below the name or beside it, wherever it fits. */
export function drawTile(content: CardContent, box: Box, font: Font): CardMark {
  const hue = content.fault ? 'fault' : content.hue;
  const light: Font = { ...font, weight: 500 };
  const name = fitted(content.name, font, box.width - 4);
  const detail = detailOf(content);
  const width = detail === '' ? Infinity : textWidth(detail, light);
  const isBelow = box.height >= 2.5 * font.size && width + 4 <= box.width;
  const isBeside = !isBelow && textWidth(name, font) + width + 2 * GAP <= box.width;
  const { x, y } = centreOf(box);
  const drop = isBelow ? 0.6 * font.size : 0;
  const second = { x: isBeside ? x + (textWidth(name, font) + GAP) / 2 : x, y: y + drop };
  const shapes = [
    rect(box, 8, { fill: hue === 'epoch-0' ? 'surface' : soft(hue), stroke: hue, dash: content.fault && '5 4' }),
    text(name, { x: isBeside ? x - (width + GAP) / 2 : x, y: y - drop }, font, 'ink', 'middle'),
    ...(isBelow || isBeside ? [text(detail, second, light, hue, 'middle')] : []),
  ];
  return { content, box, radius: 8, shapes, timer: undefined, rows: [] };
}

interface TileRow {
  readonly cards: readonly CardMark[];
  readonly arrows: readonly Shape[];
  readonly bottom: number;
}

/** Draws a row of tiles with pointers between neighbours. To fit, it drops roles, then pointers, and then wraps. */
export function drawTileRow(
  processes: readonly CardContent[],
  { pointers }: Content,
  largest: Largest<PlotMeasures>,
  size: Size,
  font: Font,
): TileRow {
  const light: Font = { ...font, weight: 500 };
  const itemsWith = (hasRoles: boolean, hasPointers: boolean) =>
    processes.map((card, index) => {
      const pointer = pointers.find(
        ({ from, to }) => hasPointers && from === card.id && to === processes[index + 1]?.id,
      );
      const role = hasRoles ? largest(`roleWidth ${card.id}`) : 0;
      const width = Math.min(textWidth(card.name, font) + (role + 1.3) * font.size, size.width - 2 * MARGIN);
      return { card, pointer, width, after: pointer ? textWidth(pointer.label, light) + 34 : GAP };
    });
  const items =
    [itemsWith(true, true), itemsWith(false, true)].find(
      (row) => row.reduce((sum, { width, after }) => sum + width + after, 2 * MARGIN) <= size.width,
    ) ?? itemsWith(false, false);
  const height = 2 * font.size;
  const arrows: Shape[] = [];
  let x = MARGIN;
  let y = GAP;
  const cards = items.map(({ card, pointer, width, after }) => {
    if (x + width > size.width - MARGIN) {
      x = MARGIN;
      y += height + GAP;
    }
    const tile = drawTile(card, { x, y, width, height }, font);
    x += width + after;
    if (pointer) {
      const ends = [x - after + 3, x].map((end) => ({ x: end, y: y + 0.7 * height }));
      arrows.push(
        ...drawArrow(ends, 'muted', { strokeWidth: 1.5 }),
        text(pointer.label, { x: x - after / 2 - 3, y: y + 0.3 * height }, light, 'muted', 'middle'),
      );
    }
    return tile;
  });
  return { cards, arrows, bottom: processes.length === 0 ? 0 : y + height + 0.4 * font.size };
}
