/** Incremental folds over a trace. A scan remembers its position, so it reads a long run only once. */
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

export interface Scan<Result> {
  /** Consumes the next event. */
  readonly read: (trace: Trace, id: EventId) => void;
  /** The result so far. It may share arrays with the scan, which keep growing. */
  readonly result: (trace: Trace) => Result;
}

/** Runs a scan over the first `events` events without yielding. */
export function scanned<Result>(scan: Scan<Result>, trace: Trace, events = trace.length): Result {
  for (let id = 0; id < events; id += 1) scan.read(trace, id);
  return scan.result(trace);
}

/** Events read between two calls of `hasTime`. */
const BATCH = 32;

/**
 * Keeps a scan in step with the playhead. It continues if the playhead moves forward in the same run, and restarts
 * otherwise.
 */
export function followScan<Result>(begin: () => Scan<Result>) {
  let scan = begin();
  let wasBehind = false;
  let read: Trace | undefined;
  let known: { readonly result: Result } | undefined;
  /** While `isBehind` is true, the result belongs to another moment of the same run. */
  return (trace: Trace, events: number, hasTime: () => boolean) => {
    const wanted = trace.prefix(Math.min(events, trace.length));
    if (read !== undefined && !wanted.continues(read)) {
      // Results refer to event ids, which are invalid in another run.
      if (!read.continues(wanted)) known = undefined;
      [scan, read] = [begin(), undefined];
    }
    let id = read?.length ?? 0;
    while (id < wanted.length) {
      scan.read(trace, id++);
      if (id % BATCH === 0 && !hasTime()) break;
    }
    const isBehind = id < wanted.length;
    if (known === undefined || (!isBehind && (wasBehind || id !== read?.length)))
      known = { result: scan.result(trace) };
    read = trace.prefix(id);
    wasBehind = isBehind;
    return { result: known.result, isBehind };
  };
}
