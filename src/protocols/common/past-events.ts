/** Questions about a run's past, with which sentences check their premises. */
import {
  type EventId,
  eventsOfKind,
  type ProcessId,
  type RunSoFar,
  type Trace,
  type TraceEvent,
  type TrueTime,
} from '../../core/sim/define.ts';

/** The arrival, timer or restart that the event's process was handling. */
export function triggerOf(trace: Trace, event: EventId): TraceEvent | undefined {
  return trace.cause(event) < 0 ? undefined : trace.seen(trace.cause(event));
}

export function isCausedByTimer(trace: Trace, event: EventId, timer: string): boolean {
  const trigger = triggerOf(trace, event);
  return trigger?.kind === 'timer' && trigger.timer === timer;
}

/** Whether the event is a timer that a fault has fired, or a step or send of its handler. */
export function isForced(trace: Trace, event: EventId): boolean {
  const cause = trace.cause(event);
  if (cause < 0) return false;
  if (trace.kind(event) === 'timer') return trace.kind(cause) === 'fault';
  return ['step', 'send', 'respond'].includes(trace.kind(event)) && isForced(trace, cause);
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

/** Whether a pause of the process ends in the trace's last instant. */
export function hasJustResumed(trace: Trace, process: ProcessId | undefined): boolean {
  const first = trace.countAt(trace.at(trace.length - 1) - 1);
  for (let id = trace.next('resume', first); id < trace.length; id = trace.next('resume', id + 1))
    if (trace.lanes[trace.lane(id)] === process) return true;
  return false;
}

/** When the process last lost its disk, or -1. */
export function wipedAt({ scenario, trace }: RunSoFar, process: ProcessId): TrueTime {
  const now = trace.length === 0 ? 0 : trace.at(trace.length - 1);
  const wipes = scenario.faults.filter(
    (fault) => fault.kind === 'wipe' && fault.process === process && fault.at <= now,
  );
  return Math.max(-1, ...wipes.map(({ at }) => at));
}

/** For a message that outlives its sender: " before it crashed", " before its pause", or nothing if the sender runs. */
export function beforeStop(trace: Trace, sender: ProcessId): string {
  const changes = (['crash', 'restart', 'pause', 'resume'] as const)
    .flatMap((kind) => eventsOfKind(trace, kind))
    .filter((id) => trace.lanes[trace.lane(id)] === sender);
  const last = changes.length > 0 && trace.kind(Math.max(...changes));
  return last === 'crash' ? ' before it crashed' : last === 'pause' ? ' before its pause' : '';
}
