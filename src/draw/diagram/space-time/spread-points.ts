/** Where operations are drawn to take effect, in the plain diagram and in a history. */

import { bisectRight } from 'd3';
import { clamp } from '../../../core/base/geometry.ts';

/** Each point is inside its span and after the one before. Those with one deadline share the room. */
export function spreadPoints(spans: readonly { readonly from: number; readonly to: number }[]): readonly number[] {
  const deadlines = spans.map(({ to }) => to);
  for (let index = spans.length - 2; index >= 0; index -= 1)
    deadlines[index] = Math.min(...deadlines.slice(index, index + 2));
  let last = -Infinity;
  return spans.map(({ from, to }, index) => {
    const earliest = Math.max(from, last);
    const deadline = deadlines[index] ?? to;
    const sharing = bisectRight(deadlines, deadline) - index;
    last = clamp(earliest + (deadline - earliest) / (sharing + 1), from, to);
    return last;
  });
}
