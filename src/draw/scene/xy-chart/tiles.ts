/** Draws a chart's processes as tiles, at the start of their lanes or in a row of buttons below the chart. */

import { sum } from 'd3';
import { type Box, centreOf, type Size } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { rect, text } from '../../shapes.ts';
import { type Font, fitted, textFloor, textWidth } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { type CardContent, FAULT_WORDS } from '../input/content.ts';
import type { Largest } from '../needs/space-needs.ts';
import type { ChartMeasures } from './scale.ts';

export const MARGIN = 12;
const GAP = 6;
const ROW_HEIGHT = 24;
const LEAST_WIDTH = 12;
/** Widths are measured in this font, and scaled. */
const UNIT: Font = { family: 'words', size: 100, weight: 650 };

export interface TileRoom {
  readonly size: Size;
  readonly largest: Largest<ChartMeasures>;
  readonly clients: readonly string[];
  /** The clients that were added after the room was measured. */
  readonly newClients: readonly string[];
}

export function widthInEms(words: string): number {
  return textWidth(words, UNIT) / UNIT.size;
}

export function detailOf({ fault, role }: CardContent): string {
  return fault === undefined ? role : FAULT_WORDS[fault];
}

/** The role is drawn below the name if it fits there, otherwise beside it, otherwise not at all. */
export function drawTile(content: CardContent, box: Box, font: Font): DrawnCard {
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

/**
 * Draws a row of small tiles at the bottom. If they do not fit, roles are dropped first, and then the row wraps. Added
 * clients share the end of the last row with the clients already there.
 */
export function drawTileRow(
  all: readonly CardContent[],
  { largest, size, clients, newClients }: TileRoom,
): readonly DrawnCard[] {
  const font: Font = { family: 'words', size: size.width >= 640 ? 13 : textFloor(size), weight: 500 };
  const room = size.width - 2 * MARGIN;
  const processes = all.filter(({ id }) => !newClients.includes(id));
  // Reserve space for a digit, because a single client's name gets a number when a second client is added.
  const nameOf = ({ id, name }: CardContent) => (clients.includes(id) ? name.replace(/( \d)?$/, ' 4') : name);
  const widthOf = (card: CardContent, hasRole: boolean) =>
    Math.min(textWidth(nameOf(card), font) + ((hasRole ? largest(`roleWidth ${card.id}`) : 0) + 1.3) * font.size, room);
  const hasRoles = processes.reduce((sum, card) => sum + widthOf(card, true) + GAP, 0) <= room;
  let x = MARGIN;
  let row = 0;
  const places = processes.map((card) => {
    const width = widthOf(card, hasRoles);
    if (x + width > MARGIN + room) {
      x = MARGIN;
      row += 1;
    }
    const place = { card, x, row, width };
    x += width + GAP;
    return place;
  });
  const kept = places.findLastIndex((place) => place.row < row || !clients.includes(place.card.id)) + 1;
  const added = all.filter(({ id }) => newClients.includes(id));
  const sharing = [...places.slice(kept).map(({ card }) => card), ...added];
  const start = places[kept]?.x ?? x;
  const share = (MARGIN + room + GAP - start) / sum(sharing, (card) => widthOf(card, hasRoles) + GAP);
  x = start;
  const shared = sharing.map((card) => {
    const width = Math.max(LEAST_WIDTH, (widthOf(card, hasRoles) + GAP) * Math.min(1, share) - GAP);
    x += width + GAP;
    return { card: share < 1 && !hasRoles ? { ...card, name: card.id } : card, x: x - width - GAP, row, width };
  });
  const top = size.height - (row + 1) * (ROW_HEIGHT + GAP);
  return [...places.slice(0, kept), ...shared].map(({ card, x, row, width }) =>
    drawTile(card, { x, y: top + row * (ROW_HEIGHT + GAP), width, height: ROW_HEIGHT }, font),
  );
}
