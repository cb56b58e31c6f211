/** Clients' operations as intervals on their lanes. */
import * as strings from '#strings/timeline.ts';
import { operationText } from '../../sim/operation-text.ts';
import type { TrueTime } from '../../sim/scenario.ts';
import type { Trace } from '../../sim/trace.ts';
import type { Operation } from '../../sim/trace-event.ts';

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

/** One client's intervals in order of invocation, and for each the latest end so far, by which they are bisected. */
export interface Calls {
  readonly intervals: readonly Interval[];
  readonly latest: readonly TrueTime[];
  readonly rows: number;
}

/** Intervals side by side in one lane; more share the last row. */
const MOST_ROWS = 3;

/** By lane; undefined on the lanes of servers. Intervals that are as they were `before` are not made again. */
export function callsOf(trace: Trace, before: KnownCalls['byLane'] = []): readonly (Calls | undefined)[] {
  const { operations, lanes, serverCount } = trace;
  const byClient = new Map<string, number[]>(lanes.slice(serverCount).map((client) => [client, []]));
  operations.forEach(({ client }, index) => void byClient.get(client)?.push(index));
  return lanes.map((client, lane) => {
    const own = byClient.get(client);
    return own && stack(operations, own, before[lane]?.intervals ?? []);
  });
}

export interface KnownCalls {
  readonly trace: Trace;
  readonly byLane: readonly (Calls | undefined)[];
  /** All calls that began before this moment were there, and answered. */
  readonly settled: TrueTime;
}

/** The same for a trace that has grown since, where all that began until `to` had ended already. */
export function grownCalls(trace: Trace, to: TrueTime, before: KnownCalls | undefined): KnownCalls {
  if (before?.trace === trace || (before !== undefined && to < before.settled && trace.continues(before.trace)))
    return before;
  const open = trace.operations.find((operation) => operation.return === null)?.invoke ?? Infinity;
  const known = trace.length === 0 ? 0 : trace.at(trace.length - 1);
  return { trace, byLane: callsOf(trace, before?.byLane), settled: Math.min(open, known) };
}

/** `own`: the indices of one client's operations. */
function stack(operations: readonly Operation[], own: readonly number[], before: readonly Interval[]): Calls {
  const intervals: Interval[] = [];
  const latest: TrueTime[] = [];
  const ends: TrueTime[] = [];
  let end = 0;
  own.forEach((index, place) => {
    const operation = operations[index] as Operation; // the index was found there
    // An answer that never came is drawn up to the client's next try: after that the client itself has given up.
    const to = operation.return ?? operations[own[place + 1] ?? -1]?.invoke ?? Infinity;
    let row = 0;
    while (row < MOST_ROWS - 1 && (ends[row] ?? 0) > operation.invoke) row += 1;
    ends[row] = Math.max(ends[row] ?? 0, to);
    end = Math.max(end, to);
    const known = before[place];
    const stays = known?.operation === operation && known.to === to && known.row === row;
    intervals.push(stays ? known : { index, operation, from: operation.invoke, to, row });
    latest.push(end);
  });
  return { intervals, latest, rows: Math.max(ends.length, 1) };
}

/** The intervals that touch [from, to]; stops after `most`. */
export function intervalsIn(calls: Calls, from: TrueTime, to: TrueTime, most: number): readonly Interval[] {
  const { intervals, latest } = calls;
  let low = 0;
  let high = intervals.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((latest[middle] ?? 0) < from) low = middle + 1;
    else high = middle;
  }
  const found: Interval[] = [];
  for (let at = low; at < intervals.length && found.length < most; at += 1) {
    const interval = intervals[at] as Interval;
    if (interval.from > to) break;
    if (interval.to >= from) found.push(interval);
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
