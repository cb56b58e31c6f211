/** Reads and sets a process's local clock. */

import type { EventId } from '../../model/trace/trace-event.ts';
import type { ClockReading } from '../statechart/machine.ts';
import { type Clock, monotonicReading, reading } from './clock.ts';
import { type Author, type Journal, recordOn } from './record.ts';
import { retimeTimers, type TimerOwner } from './timers.ts';

export function readClock({ now }: Pick<Journal, 'now'>, { clock }: Pick<Author, 'clock'>): ClockReading {
  return { wall: reading(clock, now), monotonic: monotonicReading(clock, now) };
}

/** Replaces the process's clock. Timers keep their local deadlines, so their true times may change. */
export function setClock(
  journal: Journal,
  record: Author & TimerOwner & { clock: Clock },
  clock: Clock,
  reason: 'skew' | 'drift' | 'ntp',
  cause: EventId,
): void {
  record.clock = clock;
  retimeTimers(record);
  recordOn(journal, 'clock', record, cause, reason, { offset: clock.offset, drift: clock.drift });
}
