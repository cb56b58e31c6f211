/** A one-sentence summary of the timeline for screen readers. */
import * as strings from '#strings/timeline.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import { placeText } from '../../draw/timeline/axes/scale.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';

export function summaryOf(trace: Trace, window: TimeSpan, faults: number): string {
  return strings.summary(
    trace.serverCount,
    trace.lanes.length - trace.serverCount,
    strings.timeSpan(placeText(trace, window.from), placeText(trace, window.to)),
    trace.countAt(window.to) - trace.countAt(window.from - 1),
    trace.timeless ? undefined : faults,
  );
}
