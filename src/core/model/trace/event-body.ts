/** Reads the kind-specific fields of an event from the trace's columns. */
import type { Address, Json, ProcessId } from '../scenario.ts';
import type { EventBody, EventId, EventKind, LossReason } from './trace-event.ts';

/** The part of `Trace` used here; importing `Trace` would make a cycle. */
export interface EventColumns {
  readonly lanes: readonly ProcessId[];
  kind(id: EventId): EventKind;
  word(id: EventId): string;
  extra(id: EventId): unknown;
  copy(id: EventId): number;
  address(id: EventId): Address;
  from(id: EventId): number;
  to(id: EventId): number;
  subject(id: EventId): number;
  number(id: EventId): number;
}

export function bodyOf(trace: EventColumns, id: EventId): EventBody {
  const kind = trace.kind(id);
  const word = trace.word(id);
  const extra = trace.extra(id);
  const copy = trace.copy(id) > 1 ? { copy: trace.copy(id) } : {};
  switch (kind) {
    case 'send':
      return {
        kind,
        message: trace.address(id),
        to: trace.lanes[trace.to(id)] as string,
        type: word,
        payload: extra as Json,
      };
    case 'receive':
      return {
        kind,
        message: trace.address(id),
        from: trace.lanes[trace.from(id)] as string,
        type: word,
        payload: extra as Json,
        ...copy,
      };
    case 'astray':
      return {
        kind,
        from: trace.lanes[trace.from(id)] as string,
        to: trace.lanes[trace.to(id)] as string,
        reason: word as LossReason,
        ...copy,
      };
    case 'lost':
      return { kind, message: trace.address(id), reason: word as LossReason, ...copy };
    case 'queued':
      return { kind, message: trace.address(id), length: Number(extra), ...copy };
    case 'timer':
      return { kind, timer: word };
    case 'step':
      return { kind, name: word, detail: extra as Record<string, Json> };
    case 'restart':
      return word === 'wiped' ? { kind, wiped: true } : { kind };
    case 'clock':
      return { kind, reason: word as 'skew', ...(extra as { offset: number; drift: number }) };
    case 'invoke':
    case 'respond':
      return { kind, operation: trace.subject(id) };
    case 'fault':
    case 'moot':
      // A further hit of a fault on a kind of message has its own place in the resolved form.
      return { kind, fault: trace.number(id) || trace.subject(id), phase: word as 'begin' };
    default:
      return { kind };
  }
}
