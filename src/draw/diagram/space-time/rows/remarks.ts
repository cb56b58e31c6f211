/** Places the asides, dividers and frames of a diagram in rows, and draws those of any diagram. */

import { type Box, boundsOf, boxAt, centreOf, padded, type Size } from '../../../../core/base/geometry.ts';
import { soft } from '../../../colors.ts';
import { line, rect, type Shape } from '../../../shapes.ts';
import type { Content, Remark } from '../content.ts';
import type { PlacedLabel } from '../placed-parts.ts';
import { JUT } from './row-lanes.ts';

export interface PlacedRemark extends Remark {
  readonly box: Box;
  readonly label: PlacedLabel | undefined;
}

interface Rows {
  readonly across: readonly number[];
  readonly along: readonly (readonly [from: number, to: number])[];
  /** The dots and their labels. */
  readonly events: readonly Box[];
}

export const PADDING = 8;
const RULE = { stroke: 'muted', strokeWidth: 1 } as const;
/** A divider without words. */
const PAUSE = { stroke: 'muted', strokeWidth: 2.5, dash: '0.5 8' } as const;

/** Time runs along x. A frame goes around all lanes, and around everything in its rows. */
export function placeRemarks(
  { remarks = [] }: Content,
  sizes: readonly (Size | undefined)[],
  { across, along, events }: Rows,
): readonly Box[] {
  const boxes = remarks.map(({ lanes }, index) => {
    const [from = 0, to = 0] = along[index] ?? [];
    const [first = 0, last = 0] = lanes.map((lane) => across[lane]);
    const height = Math.max(last - first + 2 * JUT, (sizes[index]?.height ?? 0) + 2 * PADDING);
    return { x: from, width: to - from, y: (first + last - height) / 2, height };
  });
  // From the last, so that inner frames are complete first.
  for (const [index, box] of [...boxes.entries()].reverse()) {
    if (remarks[index]?.kind !== 'frame') continue;
    const inner = [...boxes, ...events].filter(({ x }) => x > box.x && x < box.x + box.width);
    const { y, height } = boundsOf([box, ...inner.map((one) => padded(one, PADDING))]);
    boxes[index] = { ...box, y, height };
  }
  return boxes;
}

/** A frame has its label in its first corner. Time runs along x. */
export function remarkLabelBox({ kind }: Remark, box: Box, size: Size): Box {
  return kind === 'frame'
    ? { ...size, x: box.x + PADDING / 2 + 1, y: box.y + PADDING - 2 }
    : boxAt(centreOf(box), size);
}

export function drawRemark({ kind, box, label }: PlacedRemark, isUpright: boolean): readonly Shape[] {
  const centre = centreOf(box);
  const words = label?.draw(label.box) ?? [];
  if (kind === 'aside') return [rect(box, 3, { ...RULE, fill: soft('epoch-0') }), ...words];
  const backed = label ? [rect(padded(label.box, 2), 0, { fill: 'surface' }), ...words] : [];
  if (kind === 'frame') return [rect(box, 3, { ...RULE, dash: '3 4' }), ...backed];
  const ends = [0, 1].map((end) =>
    isUpright ? { ...centre, x: box.x + end * box.width } : { ...centre, y: box.y + end * box.height },
  );
  return [line(ends, label ? RULE : PAUSE), ...backed];
}
