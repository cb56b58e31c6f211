/** A run as flows: what came, was retried, dropped and answered, in equal slices of time. */

import type { EventId, Micros, Scan, Trace, TrueTime } from '../../sim/define.ts';

export interface Slice {
  readonly from: TrueTime;
  /** New requests. */
  readonly fresh: number;
  readonly retries: number;
  readonly drops: number;
  /** Answered while their sender still waited: goodput. */
  readonly done: number;
  /** Served for nothing. */
  readonly late: number;
}

const FIELD = { arrive: 'fresh', retry: 'retries', drop: 'drops', done: 'done', late: 'late' } as const;

/** Slices of `length` µs from 0 to `duration`. */
export function scanSlices(duration: TrueTime, length: Micros): Scan<readonly Slice[]> {
  const found = Array.from({ length: Math.ceil(duration / length) }, (_, index) => {
    return { from: index * length, fresh: 0, retries: 0, drops: 0, done: 0, late: 0 };
  });
  const read = (trace: Trace, id: EventId) => {
    if (trace.kind(id) !== 'step') return;
    const word = trace.word(id);
    const slice = found[Math.floor(trace.at(id) / length)];
    if (slice !== undefined && isCounted(word)) slice[FIELD[word]] += 1;
  };
  return { read, result: () => found };
}

function isCounted(word: string): word is keyof typeof FIELD {
  return Object.hasOwn(FIELD, word);
}
