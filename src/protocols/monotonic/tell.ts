/** The sentence of the moment: what a job took on either clock, and when the time of day is set. */
import { inMs } from '../../base/words.ts';
import type { TraceEvent, World } from '../../sim/define.ts';
import { detailOf } from './messages.ts';

/** Less than this the two clocks are the same to a reader, µs. */
const SAME = 1000;

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process } = event;
  if (event.kind === 'clock' && event.reason === 'skew')
    return `Somebody sets the time of day of ${process}. Its monotonic clock runs on.`;
  const by = detailOf('adjust', event)?.by ?? 0;
  if (Math.abs(by) >= SAME)
    return `${process} corrects its time of day: it jumps ${by < 0 ? 'back' : 'forward'} by ${inMs(Math.abs(by), 0)}.`;
  const job = detailOf('measured', event);
  if (job === undefined) return undefined;
  if (Math.abs(job.wall - job.monotonic) < SAME) {
    // Nobody sets the clock of the first: its jobs are no news.
    if (process === world().processes[0]?.id) return undefined;
    return `A job of ${process} took ${inMs(job.monotonic, 0)}. Both clocks say so.`;
  }
  const shown = inMs(job.wall, 0).replace('-', '−');
  return `The time of day jumped: a job of ${process} took ${shown} by it, and ${inMs(job.monotonic, 0)} by the monotonic clock.`;
}
