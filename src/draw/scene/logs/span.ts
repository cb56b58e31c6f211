/** A labelled frame around some entries of a log, or around the empty places of missing ones. */
import { type Box, centreOf, clamp, padded } from '../../../core/base/geometry.ts';
import { rect, type Shape, text, withBackground } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import { claimPlace, type Occupied } from '../elements/labels.ts';
import type { CardContent } from '../input/content.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { logOf } from './cell.ts';
import { columnX, type LogsLayout } from './layout.ts';
import { CELL_GAP, LABEL_HEIGHT } from './measure.ts';

export interface DrawnSpan {
  readonly inRow: readonly Shape[];
  /** The label, if the row has no room for it. */
  readonly beside: readonly Shape[];
}

/** Leaves room for arrows in the span's column. */
const OFFSETS = { middle: 0, start: 20, end: -20 };

/** `hidden`: the number of cells before the first column. */
export function drawSpan(
  card: CardContent,
  input: SceneInput,
  layout: LogsLayout,
  hidden: number,
  occupied: Occupied,
): DrawnSpan | undefined {
  const { span, cells } = logOf(card);
  const row = layout.logs.includes(card.id) && layout.boxes.get(card.id);
  const edge = (count: number) => columnX(layout, clamp(count - hidden, 0, layout.columns));
  if (input.hidesNotes || !span || !row || edge(span.to) <= edge(span.from)) return undefined;
  const { from, to, label = '' } = span;
  const filled = cells.findLastIndex((cell) => cell.text !== '') + 1;
  const color = card.hue === 'fault' || from >= filled || input.moment?.weight === 'harm' ? 'fault' : 'accent';
  const box: Box = { ...padded(row, -3), x: edge(from) + 2, width: edge(to) - edge(from) - 4 };
  const { x, y } = centreOf(box);
  const frame = rect(box, 8, { stroke: color, strokeWidth: 2, fill: from >= filled ? 'surface' : undefined });
  const inside = text(label, { x, y }, FONTS.strong, color, 'middle');
  if (from >= filled && inside.box.width + CELL_GAP < box.width) return { inRow: [frame, inside], beside: [] };
  const after = text(label, { x: edge(to) + CELL_GAP, y }, FONTS.strong, color);
  const end = card.rows.length > 1 || card.note !== '' ? edge(Infinity) : row.x + row.width - CELL_GAP;
  if (to >= filled && after.box.x + after.box.width < end) {
    const blank = rect({ ...box, x: edge(to), width: edge(Infinity) - edge(to) }, 0, { fill: 'surface' });
    return { inRow: [blank, frame, after], beside: [] };
  }
  const heights = [row.y + row.height + LABEL_HEIGHT / 2, row.y - LABEL_HEIGHT / 2];
  const places = (['middle', 'start', 'end'] as const).flatMap((anchor) =>
    heights.map((height) => text(label, { x: x + OFFSETS[anchor], y: height }, FONTS.strong, color, anchor)),
  );
  const free = claimPlace(places, occupied);
  return { inRow: [frame], beside: free ? withBackground(free) : [] };
}
