/** A routing table in two columns, with the entry in use filled. */
import type { Box, Size } from '../../../core/base/geometry.ts';
import type { RoutingTable } from '../../../core/scene/scene.ts';
import { withNames } from '../../../story/names.ts';
import type { Hue } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { Content } from '../input/content.ts';

const HEAD = 30;
const ROW = 22;
const PADDING = 10;

export function tableSize({ title, rows }: RoutingTable, { named }: Content): Size {
  const widths = rows.map(
    ({ label, to = '–' }) =>
      textWidth(withNames(named, label), FONTS.label) + textWidth(withNames(named, ` → ${to}`), FONTS.value),
  );
  return {
    width: Math.max(textWidth(withNames(named, title), FONTS.name), ...widths) + 2 * PADDING,
    height: HEAD + rows.length * ROW + 4,
  };
}

export function drawTable({ title, rows }: RoutingTable, box: Box, content: Content): readonly Shape[] {
  const { named } = content;
  const x = box.x + PADDING;
  return [
    rect(box, 9, { fill: 'surface', stroke: 'epoch-0', strokeWidth: 1 }),
    text(withNames(named, title), { x, y: box.y + HEAD / 2 + 1 }, FONTS.name, 'ink'),
    ...rows.flatMap(({ label, to = '–', marked }, index) => {
      const row = { x: box.x + 4, y: box.y + HEAD + index * ROW, width: box.width - 8, height: ROW };
      const y = row.y + ROW / 2;
      const end = { x: box.x + box.width - PADDING, y };
      return [
        ...(marked ? [rect(row, 6, { fill: entryHue(to, content) })] : []),
        text(withNames(named, label), { x, y }, FONTS.label, marked ? 'surface' : 'muted'),
        text(withNames(named, `→ ${to}`), end, FONTS.value, marked ? 'surface' : 'ink', 'end'),
      ];
    }),
  ];
}

/** The entry in use is rust if it leads to a process of that tone. */
export function entryHue(to: string, { cards }: Content): Hue {
  return cards.some(({ id, hue }) => id === to && hue === 'fault') ? 'fault' : 'accent';
}
