/** Clients' operations as intervals on their lanes. */
import * as strings from '#strings/timeline.ts';
import { operationText } from '../../sim/operation-text.ts';
import { answered, invoked } from '../../sim/operations.ts';
import type { TrueTime } from '../../sim/scenario.ts';
import type { Trace } from '../../sim/trace.ts';
import type { EventId, Operation } from '../../sim/trace-event.ts';

export interface Interval {
  /** Index into the trace's operations. */
  readonly index: number;
  readonly operation: Operation;
  readonly from: TrueTime;
  /** Where it is drawn to: Infinity where nothing has ended it. */
  readonly to: TrueTime;
  /** Position in the lane, from 0. */
  readonly row: number;
}

/** One client's operations in order of invocation, as columns of numbers: only those in view become intervals. */
export interface Calls {
  readonly trace: Trace;
  readonly invokes: readonly EventId[];
  /** By the index of the operation in the trace; 0: it has none. */
  readonly responses: Int32Array;
  readonly to: Float64Array;
  readonly row: Uint8Array;
  readonly rows: number;
}

/** Intervals side by side in one lane; more share the last row. */
const MOST_ROWS = 3;

/** By lane; undefined on the lanes of servers. */
export function callsOf(trace: Trace): readonly (Calls | undefined)[] {
  const calls = trace.calls();
  const invokes = trace.lanes.map((): EventId[] => []);
  const responses = new Int32Array(calls.length);
  for (const id of calls) {
    if (trace.kind(id) === 'invoke') invokes[trace.lane(id)]?.push(id);
    else responses[trace.subject(id)] = id;
  }
  return invokes.map((own, lane) => (lane < trace.serverCount ? undefined : stack(trace, own, responses)));
}

function stack(trace: Trace, invokes: readonly EventId[], responses: Int32Array): Calls {
  const to = new Float64Array(invokes.length);
  const row = new Uint8Array(invokes.length);
  const ends: TrueTime[] = [];
  invokes.forEach((id, place) => {
    // An answer that never came is drawn up to the client's next try: after that the client itself has given up.
    const last = responses[trace.subject(id)] || invokes[place + 1];
    const end = last === undefined ? Infinity : trace.at(last);
    let free = 0;
    while (free < MOST_ROWS - 1 && (ends[free] ?? 0) > trace.at(id)) free += 1;
    ends[free] = Math.max(ends[free] ?? 0, end);
    to[place] = end;
    row[place] = free;
  });
  return { trace, invokes, responses, to, row, rows: Math.max(ends.length, 1) };
}

/**
 * The intervals that touch [from, until]; stops after `most`. One that ends less than `apart` after the last of its row
 * that went the same way is left out.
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
    const id = invokes[place] ?? 0;
    if (trace.at(id) > until) break;
    const index = trace.subject(id);
    const response = responses[index];
    const row = calls.row[place] ?? 0;
    const alike = ends[response ? (trace.extra(response) as Pick<Operation, 'status'>).status : 'unknown'];
    if (to < (alike[row] ?? -Infinity) + apart) continue;
    alike[row] = to;
    const operation = response ? answered(invoked(trace, id), trace, response) : invoked(trace, id);
    found.push({ index, operation, from: operation.invoke, to, row });
  }
  return found;
}

/** `x=3 ok`, `read x = 5`, `x=9 …no reply`; `outcome`: what it brought about in the protocol's words, `x=3: 5 won`. */
export function outcomeText(operation: Operation, outcome?: string): string {
  const { op, status, result } = operation;
  const asked = operationText(operation);
  if (status === 'unknown') return strings.noReply(asked);
  if (status === 'fail') return strings.failed(asked);
  if (outcome !== undefined) return `${asked}: ${outcome}`;
  if (op === 'read') return `${asked} = ${result === null ? '∅' : String(result)}`;
  return op === 'cas' && result === false ? `${asked} no` : strings.ok(asked);
}
