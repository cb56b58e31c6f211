/** A run's performance statistics (latency, throughput, message counts), for comparing two runs. */
import { type Pieces, walk } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId, Operation } from '../../../core/model/trace/trace-event.ts';

export interface RunFigures {
  readonly writes: Latencies;
  readonly reads: Latencies;
  readonly messages: number;
  readonly lost: number;
  /** The mean number of messages that a write causes before its response. Undefined if no write was answered. */
  readonly messagesAWrite: number | undefined;
}

export interface Latencies {
  readonly asked: number;
  readonly answered: number;
  /** µs; undefined: none was answered. */
  readonly median: number | undefined;
  readonly p95: number | undefined;
  /** The start time and latency of each answered operation, µs, in order of invocation. */
  readonly points: readonly (readonly [at: TrueTime, took: number])[];
}

/** The number of writes sampled to estimate messages per write. */
const SAMPLE = 200;

export function* runFigures(trace: Trace): Pieces<RunFigures> {
  yield* trace.readOperations();
  let messages = 0;
  let lost = 0;
  yield* walk(0, trace.length, (id) => {
    if (trace.kind(id) === 'send') messages += 1;
    else if (trace.kind(id) === 'lost') lost += 1;
  });
  return {
    writes: latencies(trace, ({ op }) => op !== 'read'),
    reads: latencies(trace, ({ op }) => op === 'read'),
    messages,
    lost,
    messagesAWrite: yield* messagesAWrite(trace),
  };
}

function latencies({ operations }: Trace, counts: (operation: Operation) => boolean): Latencies {
  const points: [at: TrueTime, took: number][] = [];
  const asked = operations.filter(counts);
  for (const { invoke, return: end } of asked) if (end !== null) points.push([invoke, end - invoke]);
  const sorted = new Float64Array(points.map(([, took]) => took)).sort();
  return {
    asked: asked.length,
    answered: points.length,
    median: sorted[Math.floor(sorted.length / 2)],
    p95: sorted[Math.floor(sorted.length * 0.95)],
    points,
  };
}

function* messagesAWrite(trace: Trace): Pieces<number | undefined> {
  const called = new Map<number, EventId>();
  let writes = 0;
  let messages = 0;
  for (const id of trace.calls()) {
    if (writes === SAMPLE) break;
    const index = trace.subject(id);
    if (trace.operations[index]?.op === 'read') continue;
    const call = called.get(index);
    if (call === undefined) called.set(index, id);
    else {
      writes += 1;
      messages += yield* sentBecauseOf(trace, call, id);
      yield;
    }
  }
  return writes === 0 ? undefined : messages / writes;
}

/** Counts the messages that `call` causes, directly or indirectly, before `answer`. */
function* sentBecauseOf(trace: Trace, call: EventId, answer: EventId): Pieces<number> {
  const caused = new Set([call]);
  let messages = 0;
  yield* walk(call + 1, answer, (id) => {
    if (!caused.has(trace.cause(id))) return;
    caused.add(id);
    if (trace.kind(id) === 'send') messages += 1;
  });
  return messages;
}

/** Throughput in buckets of `width` µs, as points of [bucket centre in µs, responses per second]. */
export function throughput(
  { operations }: Trace,
  until: TrueTime,
  width: number,
): readonly (readonly [number, number])[] {
  const counts = new Array<number>(Math.ceil(until / width)).fill(0);
  for (const { return: end } of operations)
    if (end !== null && end < until) counts[Math.floor(end / width)] = (counts[Math.floor(end / width)] ?? 0) + 1;
  return counts.map((count, index) => [(index + 0.5) * width, (count * 1e6) / width] as const);
}
