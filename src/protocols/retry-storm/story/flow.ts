/** A run as flows: what came, was retried, dropped and answered, in equal slices of time. */

import type { EventId, Micros, Scan, Trace, TrueTime } from '../../../core/sim/define.ts';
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
  /** The length of the queue at its end. */
  readonly queued: number;
}

const FIELD = { arrive: 'fresh', begin: 'begun', retry: 'retries', drop: 'drops', done: 'done', late: 'late' } as const;

/** Slices of `length` µs from `start` to `end`. */
export function scanSlices(end: TrueTime, length: Micros, start: TrueTime = 0): Scan<readonly Slice[]> {
  const found = Array.from({ length: Math.ceil((end - start) / length) }, (_, index) => {
    return { from: start + index * length, fresh: 0, begun: 0, retries: 0, drops: 0, done: 0, late: 0 };
  });
  const lastChange = new Map<unknown, EventId>();
  const read = (trace: Trace, id: EventId) => {
    if (trace.kind(id) !== 'step') return;
    const word = trace.word(id);
    const slice = found[Math.floor((trace.at(id) - start) / length)];
    if (slice !== undefined && isCounted(word)) slice[FIELD[word]] += 1;
    if (word === 'enqueue' || word === 'serve') lastChange.set(slice, id);
  };
  const result = (trace: Trace) => {
    let queued = 0;
    return found.map((slice) => {
      const id = lastChange.get(slice);
      const step = id === undefined ? undefined : stepAt(trace, id);
      if (step?.name === 'enqueue' || step?.name === 'serve') queued = step.detail.length;
      return { ...slice, queued };
    });
  };
  return { read, result };
}

function isCounted(word: string): word is keyof typeof FIELD {
  return Object.hasOwn(FIELD, word);
}

/** When a request took the place of another one: the queue was full, and has not grown. */
export function overwrites(trace: Trace, since: TrueTime): readonly TrueTime[] {
  const times: TrueTime[] = [];
  let length = 0;
  for (let id = trace.countAt(since); id < trace.length; id += 1) {
    if (trace.kind(id) === 'crash' && isPort(trace.lanes[trace.lane(id)] ?? '')) length = 0;
    const step = stepAt(trace, id);
    if (step?.name !== 'enqueue' && step?.name !== 'serve') continue;
    if (step.name === 'enqueue' && step.detail.length === length) times.push(step.at);
    length = step.detail.length;
  }
  return times;
}
