/** The linearizability monitor's record of an operation, also used by its offline search. */

import type { EventId } from '../model/trace/trace-event.ts';
import type { Finding } from '../sim/protocol/claims.ts';
import type { CheckedOperation } from './history.ts';

/** `invoke` and `return` are event ids, which are in real-time order. */
export type TrackedOperation = CheckedOperation & { readonly invoke: EventId; readonly failed: boolean };

export function isFinished(operation: TrackedOperation): boolean {
  return operation.failed || operation.return !== Number.POSITIVE_INFINITY;
}

export function undecided(key: string): Finding {
  return {
    holds: null,
    events: [],
    message: `More operations on ${key} overlap than can be told apart while the run grows.`,
  };
}
