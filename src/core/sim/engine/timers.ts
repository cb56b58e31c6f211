/** A process's timers. Deadlines are in local time and are converted to true time through the process's clock. */

import type { Micros, TrueTime } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { ProcessEvent } from '../statechart/actor.ts';
import type { ProcessStatus } from '../world.ts';
import { type Clock, monotonicReading, trueTimeOf } from './clock.ts';
import { type Due, isBefore, type TimerQueue } from './timer-queue.ts';

export interface LocalTimer extends Due {
  /**
   * XState's id of the delayed event, used to cancel it. A number is the retransmission timer for the peer on that
   * lane.
   */
  readonly id: string | number;
  readonly name: string;
  readonly event: ProcessEvent;
  /** The monotonic local reading at which it fires. */
  readonly deadline: number;
  readonly setAt: TrueTime;
  /** The event that set it, or −1 at the first start. */
  readonly cause: EventId;
}

/** The fields of a process that timers use. */
export interface TimerOwner {
  readonly status: ProcessStatus;
  readonly clock: Clock;
  /** Number of active `snooze` and `hold` faults. */
  readonly snoozes: number;
  /** Mutated in place. */
  readonly timers: TimerQueue<LocalTimer>;
  readonly service: Due | undefined;
  /** The earliest of `service` and the timers that can fire now. */
  next: Due | undefined;
}

/** The current time, and the next sequence number for breaking ties. */
export interface Moment {
  readonly now: TrueTime;
  sequence: number;
}

/** Sets a timer for `delay` local µs, replacing any with the same id. The caller must call `refreshNext`. */
export function setTimer(
  moment: Moment,
  record: TimerOwner,
  event: ProcessEvent,
  id: LocalTimer['id'],
  delay: Micros,
  cause: EventId,
): void {
  const deadline = monotonicReading(record.clock, moment.now) + delay;
  const timer: LocalTimer = {
    id,
    name: timerName(event.type),
    event: event,
    deadline,
    setAt: moment.now,
    dueAt: trueTimeOf(record.clock, deadline),
    sequence: moment.sequence++,
    cause,
  };
  record.timers.set(timer);
}

/** The caller must call `refreshNext`. */
export function cancelTimer({ timers }: TimerOwner, id: LocalTimer['id']): void {
  timers.delete(id);
}

/** Recomputes the true times of the deadlines after a change of clock rate. */
export function retimeTimers(record: TimerOwner): void {
  for (const timer of record.timers.list())
    record.timers.set({ ...timer, dueAt: trueTimeOf(record.clock, timer.deadline) });
  refreshNext(record);
}

/** Updates `next`. Call it after `timers`, `service` or the status has changed. */
export function refreshNext(record: TimerOwner): void {
  const { service } = record;
  const timer = record.snoozes === 0 ? record.timers.first : undefined;
  const next = service === undefined || (timer !== undefined && isBefore(timer, service)) ? timer : service;
  record.next = record.status === 'up' ? next : undefined;
}

const names = new Map<string, string>();

/** `electionTimeout` from XState's `xstate.after.electionTimeout.raft.follower`. */
export function timerName(eventType: string): string {
  let name = names.get(eventType);
  if (name === undefined) {
    name = eventType.replace(/^xstate\.after\./, '').replace(/\..*$/, '');
    names.set(eventType, name);
  }
  return name;
}
