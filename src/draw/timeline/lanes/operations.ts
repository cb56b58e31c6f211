/** Clients' operations as intervals on their lanes. */

import * as strings from '#strings/timeline.ts';
import { abridged } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { operationText, resultText } from '../../../core/model/trace/operation-text.ts';
import { answered, invoked } from '../../../core/model/trace/operations.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId, Operation } from '../../../core/model/trace/trace-event.ts';
import { stacker } from './stacker.ts';

export interface Interval {
  /** Index into the trace's operations. */
  readonly index: number;
  readonly invoke: EventId;
  readonly operation: Operation;
  readonly from: TrueTime;
  /** The end of the drawn interval; Infinity if the operation is still pending. */
  readonly to: TrueTime;
  /** Position in the lane, from 0. */
  readonly row: number;
}

/** One client's operations in order of invocation, as columns: only those in view become intervals. */
interface Columns {
  readonly invokes: EventId[];
  /** −1: none. */
  readonly responses: EventId[];
  readonly from: TrueTime[];
  readonly to: TrueTime[];
  readonly status: Operation['status'][];
}

export interface Calls extends Columns {
  readonly trace: Trace;
  readonly row: Uint8Array;
  readonly rows: number;
}

export interface KnownCalls {
  readonly trace: Trace;
  /** Maps an operation's index in the trace to its index among its client's operations. */
  readonly places: number[];
  readonly byLane: readonly Calls[];
}

/** Intervals side by side in one lane; more share the last row. */
const MAX_ROWS = 3;

function grownFrom(before: KnownCalls | undefined, trace: Trace): KnownCalls | undefined {
  return before?.trace.lanes === trace.lanes && trace.continues(before.trace) ? before : undefined;
}

/** Indexes the operations by client. If the trace has only grown, appends to the columns of `before` in place. */
export function callsOf(trace: Trace, before?: KnownCalls): KnownCalls {
  if (before?.trace === trace) return before;
  const known = grownFrom(before, trace);
  const places = known?.places ?? [];
  const lanes: readonly Columns[] =
    known?.byLane ?? trace.lanes.map(() => ({ invokes: [], responses: [], from: [], to: [], status: [] }));
  for (const id of trace.calls(known?.trace.length)) {
    const { invokes, responses, from, to, status } = lanes[trace.lane(id)] as Columns; // a call has its lane
    const at = trace.at(id);
    if (trace.kind(id) === 'invoke') {
      // An unanswered operation ends at the client's next call, by which time the client has given up.
      if (to.at(-1) === Infinity) to[to.length - 1] = at;
      places[trace.subject(id)] = invokes.push(id) - 1;
      responses.push(-1);
      from.push(at);
      to.push(Infinity);
      status.push('unknown');
    } else {
      const place = places[trace.subject(id)] ?? 0;
      responses[place] = id;
      to[place] = at;
      status[place] = (trace.extra(id) as Pick<Operation, 'status'>).status;
    }
  }
  return { trace, places, byLane: lanes.map((columns) => ({ ...columns, trace, ...stack(columns) })) };
}

function stack({ from, to }: Columns): Pick<Calls, 'row' | 'rows'> {
  const rowOf = stacker(MAX_ROWS);
  const row = new Uint8Array(from.length).map((_, place) => rowOf(from[place] ?? 0, to[place] ?? 0));
  return { row, rows: row.reduce((last, one) => Math.max(last, one), 0) + 1 };
}

/**
 * Up to `most` intervals that overlap [from, until]. Skips any that ends within `apart` of the previous one with the
 * same row and status.
 */
export function intervalsIn(
  calls: Calls,
  from: TrueTime,
  until: TrueTime,
  most: number,
  apart = -Infinity,
): readonly Interval[] {
  const { trace, invokes, responses } = calls;
  const found: Interval[] = [];
  const ends: Record<Operation['status'], TrueTime[]> = { ok: [], fail: [], unknown: [] };
  for (let place = 0; place < invokes.length && found.length < most; place += 1) {
    const to = calls.to[place] ?? 0;
    if (to < from) continue;
    if ((calls.from[place] ?? 0) > until) break;
    const row = calls.row[place] ?? 0;
    const alike = ends[calls.status[place] ?? 'unknown'];
    if (to < (alike[row] ?? -Infinity) + apart) continue;
    alike[row] = to;
    const [id = 0, response = -1] = [invokes[place], responses[place]];
    const operation = response >= 0 ? answered(invoked(trace, id), trace, response) : invoked(trace, id);
    found.push({ index: trace.subject(id), invoke: id, operation, from: operation.invoke, to, row });
  }
  return found;
}

/** Formats an operation: `x=3 ok`, `read x = 5`, `x=9 …no reply`, or with the protocol's `outcome`, `x=3: 5 won`. */
export function outcomeText(operation: Operation, outcome?: string): string {
  const { op, args, status, result } = operation;
  const asked = operationText(operation);
  if (status === 'unknown') return strings.noReply(asked);
  if (status === 'fail') return strings.failed(asked);
  if (outcome !== undefined) return `${asked}: ${outcome}`;
  if (op === 'read' || (args !== undefined && result !== null)) return `${asked} = ${abridged(resultText(result))}`;
  return op === 'cas' && result === false ? `${asked} no` : strings.ok(asked);
}

/** The operations that are open at these events of clients. Where one ends as the next begins, the event's order decides. */
export function intervalsAt({ trace, byLane }: KnownCalls, events: readonly EventId[]): readonly Interval[] {
  const found = events.flatMap((event) => {
    const own = byLane[trace.lane(event)];
    const open = own ? intervalsIn(own, trace.at(event), trace.at(event), MAX_ROWS) : [];
    return open.findLast(({ invoke }) => invoke <= event) ?? [];
  });
  return [...new Map(found.map((one) => [one.index, one])).values()].sort((a, b) => a.index - b.index);
}
