/**
 * Long work inside a handler. A handler gives its answer at once, and a chart cannot wait for it. But it is pure: so it
 * is left where the work turns out to be long, the work is done in pieces, and the handler is called again and finds
 * the result (docs/adr/0028). Nothing of this shows in the trace.
 */
import { atOnce } from '../base/at-once.ts';
import type { Pieces } from '../base/pieces.ts';

/** What `inPieces` has given the handler that runs, in this and earlier calls of it; undefined: nobody could wait. */
let given: unknown[] | undefined;
/** How many of them it has asked for in this call. */
let asked = 0;

/** Thrown to leave a handler. */
class Unfinished {
  readonly work: Pieces<unknown>;

  constructor(work: Pieces<unknown>) {
    this.work = work;
  }
}

/** The result of `work`, which changes nothing outside itself. Whether it is asked for must not hang on a cache. */
export function inPieces<Value>(work: Pieces<Value>): Value {
  const results = given;
  if (results === undefined) return atOnce(work);
  if (asked === results.length) {
    given = undefined;
    const first = work.next();
    if (first.done !== true) throw new Unfinished(work);
    results.push(first.value);
    given = results;
  }
  return results[asked++] as Value; // a pure handler asks for the same in the same order
}

/** `adopt(handle())`, now or in the pieces that are returned. `adopt` may leave pieces of its own. */
export function attempt<Value>(
  handle: () => Value,
  adopt: (value: Value) => Pieces | undefined,
  results: unknown[] = [],
): Pieces | undefined {
  let value: Value;
  given = results;
  asked = 0;
  try {
    value = handle();
  } catch (thrown) {
    if (!(thrown instanceof Unfinished)) throw thrown;
    return again(thrown.work, handle, adopt, results);
  } finally {
    given = undefined;
  }
  return adopt(value);
}

/** Not inside `attempt`: what a function shares with one inside it is put on the heap at every call. */
function* again<Value>(
  work: Pieces<unknown>,
  handle: () => Value,
  adopt: (value: Value) => Pieces | undefined,
  results: unknown[],
): Pieces {
  yield;
  results.push(yield* work);
  yield;
  yield* attempt(handle, adopt, results) ?? [];
}
