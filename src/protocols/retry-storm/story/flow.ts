/** A run as flows: what came, was retried, dropped and answered, in equal slices of time. */

import type { EventId, Micros, Scan, Trace, TrueTime } from '../../toolkit.ts';
import { stepAt } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';

export interface Slice {
  readonly from: TrueTime;
  /** New requests. */
  readonly fresh: number;
  /** First tries. A sender holds new requests back while it has too many open. */
  readonly begun: number;
  readonly retries: number;
  readonly drops: number;
  /** Answered while their sender still waited: goodput. */
  readonly done: number;
  /** Served for nothing. */
  readonly late: number;
  /** Requests whose place in the full queue a new one took. */
  readonly overwritten: number;
  /** The length of the queue at its end. */
  readonly queued: number;
}

const FIELD = { arrive: 'fresh', begin: 'begun', retry: 'retries', drop: 'drops', done: 'done', late: 'late' } as const;

/** Slices of `length` µs from `start` to `end`. */
export function scanSlices(end: TrueTime, length: Micros, start: TrueTime = 0): Scan<readonly Slice[]> {
  const found = Array.from({ length: Math.ceil((end - start) / length) }, (_, index) => {
    return { from: start + index * length, fresh: 0, begun: 0, retries: 0, drops: 0, done: 0, late: 0, overwritten: 0 };
  });
  const lastLength = new Map<unknown, number>();
  let queued = 0;
  const read = (trace: Trace, id: EventId) => {
    if (trace.kind(id) === 'crash' && isPort(trace.lanes[trace.lane(id)] ?? '')) queued = 0;
    if (trace.kind(id) !== 'step') return;
    const word = trace.word(id);
    const slice = found[Math.floor((trace.at(id) - start) / length)];
    if (slice !== undefined && isCounted(word)) slice[FIELD[word]] += 1;
    const step = isCounted(word) ? undefined : stepAt(trace, id);
    if (step?.name !== 'enqueue' && step?.name !== 'serve') return;
    if (slice !== undefined && step.name === 'enqueue' && step.detail.length === queued) slice.overwritten += 1;
    queued = step.detail.length;
    lastLength.set(slice, queued);
  };
  const result = () => {
    let last = 0;
    return found.map((slice) => {
      last = lastLength.get(slice) ?? last;
      return { ...slice, queued: last };
    });
  };
  return { read, result };
}

function isCounted(word: string): word is keyof typeof FIELD {
  return Object.hasOwn(FIELD, word);
}
