import { greatest, least, sum } from 'd3';
import { type Box, centreOf, clamp, padded } from '../../../core/base/geometry.ts';
import { inCell } from '../../scene/elements/cells.ts';
import type { RoutedArrow } from '../../scene/elements/focus.ts';
import { isClear, type Occupied } from '../../scene/elements/labels.ts';
import { labelled, rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import type { Plane } from '../axes/plane.ts';
import { type Rows, smallFont } from '../axes/rows.ts';
import { xOf } from '../axes/scale.ts';
import { type Item, itemWidth, labelOfItems, valueWidth } from './value-items.ts';
import type { LaneValues } from './values.ts';

/** `boxes` says by lane where the values stand. */
export function drawValues(plane: Plane, all: readonly LaneValues[], lit: readonly RoutedArrow[], taken: Occupied) {
  const { rows } = plane;
  const logs = all.filter(({ items }) => items[0]?.column);
  const tableWidth = Math.max(0, ...logs.map(({ items }) => valueWidth(items)));
  const placed = all.flatMap((one) => placeValues(plane, one, logs.includes(one) ? tableWidth : undefined, lit, taken));
  const table = placed.filter(({ values }) => logs.includes(values));
  const top = least(table, ({ box }) => box.y);
  const longest = greatest(table, ({ values }) => values.items.filter(({ column }) => column).length);
  const shapes = [
    ...placed.flatMap(({ values, box, old }) => [
      ...(old ? drawItems(rows, values.before, old, false) : []),
      ...drawItems(rows, values.items, box, values.isNamed),
    ]),
    ...(top && longest ? drawRuler(rows, longest.values.items, top.box, taken) : []),
  ];
  return { shapes, boxes: new Map(placed.map(({ values, box }) => [values.lane, box])) };
}

/** The indices above the first log. */
function drawRuler(rows: Rows, items: readonly Item[], box: Box, taken: Occupied): readonly Shape[] {
  const { size } = smallFont(rows);
  const font = {
    ...FONTS.label,
    size: clamp(Math.floor(box.y - rows.head) - 3, Math.min(size, 12), Math.min(size, 16)),
  };
  const words = items.flatMap(({ column }, index) => {
    const x = box.x + (0.3 + sum(items.slice(0, index), itemWidth) + (column?.width ?? 0) / 2) * size;
    return column?.heading ? text(column.heading, { x, y: box.y - font.size / 2 - 2 }, font, 'muted', 'middle') : [];
  });
  if (!words.every((one) => isClear(one.box, { ...taken, cards: [] }))) return [];
  taken.labels.push(...words.map((one) => one.box));
  return words;
}

/** A log has a `tableWidth` in ems, and no choice of place, because its columns line up with those of the others. */
function placeValues(
  { trace, rows, scale }: Plane,
  values: LaneValues,
  tableWidth: number | undefined,
  lit: readonly RoutedArrow[],
  taken: Occupied,
) {
  const { size } = smallFont(rows);
  const { y = 0, height: room = 0 } = rows.rows[values.lane] ?? {};
  const width = valueWidth(values.items) * size;
  const height = Math.min(1.85 * size, room - 2);
  const now = xOf(scale, values.at);
  // Values must not seem to come after a message that may change them.
  const arrivals = lit.flatMap(({ to, points }) => (to === trace.lanes[values.lane] ? (points.at(-1)?.x ?? []) : []));
  const stale = Math.min(...arrivals.filter((x) => x > now + 1));
  const reserved = tableWidth ? tableWidth * size : width;
  const left = values.isLeft ? Math.max(now - 9 - reserved, 1) : now + 9 + values.indent * size;
  const free = (tableWidth ? [0] : [0, 2, 4, 6, 8])
    .map((ems) => ({
      x: Math.min(left + ems * size, scale.width - reserved - 1),
      y: y - height / 2,
      width,
      height,
    }))
    .filter((place) => (tableWidth || place.x + width / 2 < stale) && isClear(place, { ...taken, cards: [] }));
  const isCrossed = (place: Box) => lit.some(({ points }) => passesThrough(points, padded(place, -2)));
  const box =
    free.find((place) => !isCrossed(place)) ??
    free.find((place) => tableWidth || (values.isNamed && place.x > now - size));
  if (box === undefined || width === 0 || room === 0 || now < 0 || now > scale.width) return [];
  taken.labels.push(box);
  const wide = valueWidth(values.before) * size;
  // Nor must the old ones seem to come before a message that may have brought them.
  const since = Math.max(...arrivals.filter((x) => x < now - 1));
  const old = [1.5, 4, 7]
    .map((ems) => ({ ...box, x: now - wide - ems * size, width: wide }))
    .find((place) => wide > 0 && place.x > since && !isCrossed(place) && isClear(place, { ...taken, cards: [] }));
  if (old) taken.labels.push(old);
  return [{ values, box, old }];
}

function drawItems(rows: Rows, items: readonly Item[], box: Box, isNamed: boolean): readonly Shape[] {
  const { size } = smallFont(rows);
  const { y } = centreOf(box);
  let x = box.x + 0.3 * size;
  const shapes = items.flatMap((item) => {
    const { isLabel, isFramed } = item;
    // Solid cells would be louder than the sentence's arrows.
    const cell = item.cell?.style === 'solid' ? { ...item.cell, style: undefined } : item.cell;
    const own = { x: x + 1.5, y: box.y + 3, width: itemWidth(item) * size - 3, height: box.height - 6 };
    x += itemWidth(item) * size;
    const ink = isLabel ? 'muted' : cell?.hue === 'fault' ? 'fault' : 'ink';
    const font = { ...FONTS.label, size: Math.min(size, 13) };
    const middle = { x: centreOf(own).x - textWidth(cell?.subscript ?? '', font) / 2, y };
    const words = text(item.text, middle, smallFont(rows, isLabel ? FONTS.label : FONTS.strong), ink, 'middle');
    const subscript = cell?.subscript
      ? [text(cell.subscript, { x: words.box.x + words.box.width + 2.5, y: y + 2 }, font, 'muted')]
      : [];
    const frame = isFramed
      ? [
          rect(own, 5, {
            stroke: cell?.hue ?? 'fault',
            strokeWidth: 2.5,
            dash: cell?.style === 'dashed' ? '4 4' : undefined,
          }),
        ]
      : [];
    return [...(cell ? [...inCell(cell, own, words), ...subscript] : item.text ? [words] : []), ...frame];
  });
  return labelled(labelOfItems(items), [
    rect(box, 5, { fill: 'surface', stroke: isNamed ? 'muted' : 'line', strokeWidth: 1.2 }),
    ...shapes,
  ]);
}
