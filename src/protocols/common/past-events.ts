/** Questions about a run's past, with which sentences check their premises. */
import type { EventId, ProcessId, RunSoFar, Trace, TraceEvent, TrueTime } from '../toolkit.ts';

/** The arrival, timer or restart that the event's process was handling. */
export function triggerOf(trace: Trace, event: EventId): TraceEvent | undefined {
  return trace.cause(event) < 0 ? undefined : trace.seen(trace.cause(event));
}

/** Whether the event is a timer that a fault has fired, or a step or send of its handler. */
export function isForced(trace: Trace, event: EventId): boolean {
  const cause = trace.cause(event);
  if (cause < 0) return false;
  if (trace.kind(event) === 'timer') return trace.kind(cause) === 'fault';
  return ['step', 'send', 'respond'].includes(trace.kind(event)) && isForced(trace, cause);
}

/** When the process last lost its disk, or -1. */
export function wipedAt({ scenario, trace }: RunSoFar, process: ProcessId): TrueTime {
  const now = trace.length === 0 ? 0 : trace.at(trace.length - 1);
  const wipes = scenario.faults.filter(
    (fault) => fault.kind === 'wipe' && fault.process === process && fault.at <= now,
  );
  return Math.max(-1, ...wipes.map(({ at }) => at));
}
