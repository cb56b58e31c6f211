/** Places frames around the events of a diagram without rows. They move nothing. Time runs along x. */

import { sort } from 'd3';
import { type Box, boundsOf, boxAt, padded, type Size } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import type { Content } from './content.ts';
import type { Placement } from './place-all.ts';

const PADDING = 6;
/** How far a frame reaches beyond its first and last dot, and beyond the outer lanes. */
const REACH = { along: 11, across: 18 };

/** A frame has its label at its head, beside the first lane. One that meets a shorter frame or its label reaches further. */
export function placeFrames(
  content: Content,
  { across, placed, words }: Placement,
  axis: (at: TrueTime) => number,
  sizeOf: (frame: number, length: number) => Size | undefined,
): readonly Box[] {
  const { remarks = [] } = content;
  if (remarks.length === 0) return [];
  const lanes = across.map((y) => boxAt({ x: 0, y }, { width: 0, height: 2 * REACH.across }));
  const all = boundsOf([...lanes, ...placed.obstacles, ...words.boxes.filter((box) => box !== undefined)]);
  const extents = remarks.map((span) => extentOf(content, placed, span, axis));
  const boxes: Box[] = [];
  const taken: Box[] = [];
  for (const [index, { x, width }] of sort(extents.entries(), ([, extent]) => extent.width)) {
    const size = sizeOf(index, width - 2 * PADDING) ?? { width: 0, height: 0 };
    const long = Math.max(width, size.width + PADDING);
    const inner = boundsOf([all, ...taken.filter((one) => one.x < x + long && x < one.x + one.width)]);
    const box = { x, width, y: inner.y - size.height - 2 * PADDING, height: inner.height + size.height + 3 * PADDING };
    boxes[index] = box;
    taken.push({ ...box, width: long });
  }
  // Frames that stand side by side have their heads level.
  const isLevel = (box: Box, other: Box) => Math.abs(box.y + box.height - other.y - other.height) < 1;
  return boxes.map((box) => {
    const { y, height } = boundsOf(boxes.filter((other) => isLevel(box, other)));
    return { ...box, y, height };
  });
}

/** Around the dots of a span, and their labels as far as no other dot is near. Without dots, it stands at its times. */
function extentOf(
  { dots }: Content,
  placed: Placement['placed'],
  { from, to }: TimeSpan,
  axis: (at: TrueTime) => number,
): Pick<Box, 'x' | 'width'> {
  const [first, last] = [dots.findIndex(({ at }) => at >= from), dots.findLastIndex(({ at }) => at <= to)];
  if (first < 0 || last < first) return { x: axis(from), width: axis(to) - axis(from) };
  const inside = <Part>(parts: readonly (Part | undefined)[]) =>
    parts.slice(first, last + 1).filter((part) => part !== undefined);
  const tight = boundsOf(inside(placed.dots).map((dot) => boxAt(dot, { width: 2 * REACH.along, height: 0 })));
  const wide = boundsOf([tight, ...inside(placed.labels).map((box) => padded(box, PADDING / 2))]);
  const [before = -Infinity, after = Infinity] = [placed.dots[first - 1]?.x, placed.dots[last + 1]?.x];
  const x = Math.min(tight.x, Math.max(wide.x, (before + tight.x + REACH.along) / 2));
  const end = tight.x + tight.width;
  return { x, width: Math.max(end, Math.min(wide.x + wide.width, (after + end - REACH.along) / 2)) - x };
}
