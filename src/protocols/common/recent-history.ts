/** What has lately happened to one process, for the sentences about it. */

import { type EventId, eventsOfKind, type ProcessId, statusChangesOf, type Trace, type TrueTime } from '../toolkit.ts';
import { triggerOf } from './past-events.ts';

export function isCausedByTimer(trace: Trace, event: EventId, timer: string): boolean {
  const trigger = triggerOf(trace, event);
  return trigger?.kind === 'timer' && trigger.timer === timer;
}

/** The messages of one type that the process has received from `since` on. */
export function receivedSince(trace: Trace, process: ProcessId, type: string, since: TrueTime) {
  const found: { readonly id: EventId; readonly from: ProcessId }[] = [];
  for (let id = trace.next('receive', trace.countAt(since - 1)); id < trace.length; id = trace.next('receive', id + 1))
    if (trace.word(id) === type && trace.lanes[trace.lane(id)] === process)
      found.push({ id, from: trace.lanes[trace.from(id)] ?? '' });
  return found;
}

export function isDownAtEnd(trace: Trace, process: ProcessId): boolean {
  const last = (kind: 'crash' | 'restart') =>
    eventsOfKind(trace, kind).findLast((id) => trace.lanes[trace.lane(id)] === process) ?? -1;
  return last('crash') > last('restart');
}

/** Whether the process has crashed, or restarted, after the event. */
export function hasSince(trace: Trace, process: ProcessId, kind: 'crash' | 'restart', event: EventId): boolean {
  return statusChangesOf(trace, trace.lanes.indexOf(process)).some((id) => id > event && trace.kind(id) === kind);
}

/** Whether a pause of the process ends in the trace's last instant. */
export function hasJustResumed(trace: Trace, process: ProcessId | undefined): boolean {
  const first = trace.countAt(trace.at(trace.length - 1) - 1);
  for (let id = trace.next('resume', first); id < trace.length; id = trace.next('resume', id + 1))
    if (trace.lanes[trace.lane(id)] === process) return true;
  return false;
}

/** For a message that outlives its sender: " before it crashed", " before its pause", or nothing if the sender runs. */
export function beforeStop(trace: Trace, sender: ProcessId): string {
  const change = statusChangesOf(trace, trace.lanes.indexOf(sender)).at(-1);
  const last = change !== undefined && trace.kind(change);
  return last === 'crash' ? ' before it crashed' : last === 'pause' ? ' before its pause' : '';
}
