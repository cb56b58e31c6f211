/** The strip's time scale. Each moment is centred in a cell, and all cells are equally wide. */

import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { isUnresolved } from '../../../core/sim/staging/written.ts';
import { type TimeScale, timeScale } from '../../../draw/timeline/axes/scale.ts';
import { spacingOf } from '../../../story/view/spacing.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';

/** `times`: ascending, and inside `span`. Without any, the axis is true time. */
export function stripScale(times: readonly TrueTime[], span: TimeSpan, width: number): TimeScale {
  const [first] = times;
  if (first === undefined) return timeScale(span, width);
  // A moment at an end of the span still has half a cell beside it.
  const from = Math.min(span.from, first - 1);
  const to = Math.max(span.to, (times.at(-1) ?? first) + 1);
  const moments = times.flatMap((at, index) => [index === 0 ? from : ((times[index - 1] ?? at) + at) / 2, at]);
  return timeScale({ from, to }, width, false, spacingOf([...moments, to]));
}

/** A run has at most about so many. More faults than that are told in groups. */
const MOST_EXPECTED = 9;

/** A guess at the times of the moments, so that the faults move little when the true ones are known. */
export function expectedMoments(faults: readonly Fault[], { from, to }: TimeSpan): readonly TrueTime[] {
  const times = faults.flatMap((fault) => (isUnresolved(fault) ? [] : [fault.at, endOf(fault) ?? to]));
  const all = [...new Set([from, ...times, to])].filter((at) => at >= from && at <= to).sort((a, b) => a - b);
  return all.length > MOST_EXPECTED ? [] : all;
}
