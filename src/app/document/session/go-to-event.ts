/** Selects an event and puts the playhead on it. */
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { session } from './session.ts';

export function goToEvent(event: EventId): void {
  const { trace } = session.getState().simulation;
  if (event < 0 || event >= trace.length) return;
  session.select({ kind: 'event', event });
  session.pause(trace.at(event));
}
