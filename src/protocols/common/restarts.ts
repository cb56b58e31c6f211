/** Finds the restart that may explain what a process has kept or forgotten. */
import { type EventId, eventsOfKind, type Trace } from '../toolkit.ts';

/** The last restart of the event's process, if it came after the event. */
export function restartAfter(trace: Trace, event: EventId): EventId | undefined {
  return eventsOfKind(trace, 'restart').findLast((id) => id > event && trace.lane(id) === trace.lane(event));
}
