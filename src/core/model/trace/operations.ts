/** Builds the list of client operations from a trace's `invoke` and `respond` events. */

import type { Pieces } from '../../base/pieces.ts';
import type { ProcessId, TrueTime } from '../scenario.ts';
import type { EventId, EventKind, Operation, OperationInput } from './trace-event.ts';

/** The part of `Trace` used here; importing `Trace` would make a cycle. */
interface Calls {
  readonly length: number;
  readonly lanes: readonly ProcessId[];
  /** Events of `invoke` and `respond`, in [first, end). */
  calls(first?: EventId, end?: EventId): readonly EventId[];
  at(id: EventId): TrueTime;
  kind(id: EventId): EventKind;
  lane(id: EventId): number;
  subject(id: EventId): number;
  extra(id: EventId): unknown;
}

type Answer = Pick<Operation, 'result' | 'status'>;

/** Events scanned between two yields. */
const PIECE = 8192;

/** Builds the list incrementally as the trace grows. */
export class GrowingOperations {
  private readonly operations: Operation[] = [];
  /** What each call has made of its operation. A story reads many prefixes, which share these. */
  private readonly versions: { readonly id: EventId; readonly index: number; readonly operation: Operation }[] = [];
  private read = 0;

  /** In order of invocation. */
  of(trace: Calls): readonly Operation[] {
    if (trace.length < this.read) return this.before(trace.length);
    this.readTo(trace, trace.length);
    return this.operations.slice();
  }

  /** Reads new events in batches, leaving the last batch to `of`. */
  *catchUp(trace: Calls): Pieces {
    while (this.read + PIECE < trace.length) {
      this.readTo(trace, this.read + PIECE);
      yield;
    }
  }

  private before(end: EventId): readonly Operation[] {
    const operations: Operation[] = [];
    for (const { id, index, operation } of this.versions) {
      if (id >= end) break;
      operations[index] = operation;
    }
    return operations;
  }

  private readTo(trace: Calls, end: EventId): void {
    for (const id of trace.calls(this.read, end)) {
      const index = trace.subject(id);
      const operation =
        trace.kind(id) === 'invoke' ? invoked(trace, id) : answered(this.operations[index] as Operation, trace, id);
      this.operations[index] = operation;
      this.versions.push({ id, index, operation });
    }
    this.read = end;
  }
}

/** The pending operation that this `invoke` event starts. */
export function invoked(trace: Calls, id: EventId): Operation {
  const client = trace.lanes[trace.lane(id)] as string;
  return {
    client,
    ...(trace.extra(id) as OperationInput),
    invoke: trace.at(id),
    return: null,
    result: null,
    status: 'unknown',
  };
}

/** The operation completed by this `respond` event. */
export function answered(operation: Operation, trace: Calls, id: EventId): Operation {
  return { ...operation, return: trace.at(id), ...(trace.extra(id) as Answer) };
}

/** The response to operation `index`, which event `invoke` started; undefined if it has none. */
export function readAnswer(trace: Calls, index: number, invoke: EventId): Answer | undefined {
  const answer = trace.calls(invoke + 1).find((id) => trace.kind(id) === 'respond' && trace.subject(id) === index);
  return answer === undefined ? undefined : (trace.extra(answer) as Answer);
}
