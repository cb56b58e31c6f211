/** A timeout proves a silence of its length only if nothing has tampered with its timer. */

import type { Words } from '#say';
import * as strings from '#strings/common-detectors.ts';
import type { ProcessId, RunSoFar, TraceEvent, World } from '../toolkit.ts';
import { isForced } from './past-events.ts';
import { hasJustResumed } from './recent-history.ts';

type Happening = Pick<TraceEvent, 'id' | 'process'>;

/** Less drift, in ppm, does not show in a sentence's numbers. */
const VISIBLE_DRIFT = 5000;

/** Why the timer that caused `event` did not run for its usual time; undefined if it did. */
export function tellOddTimeout(event: Happening, world: World, { trace }: RunSoFar): Words | undefined {
  const { process = '' } = event;
  if (isForced(trace, event.id)) return strings.forced(process);
  if (hasJustResumed(trace, event.process)) return strings.overdue(process);
  return hasDrifted(process, world) ? strings.drifted(process) : undefined;
}

export function hasDrifted(process: ProcessId, { processes }: World): boolean {
  return processes.some(({ id, clock }) => id === process && Math.abs(clock.drift) >= VISIBLE_DRIFT);
}
