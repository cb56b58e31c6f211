/**
 * Offline checks for the linearizability monitor: decides keys that overflowed, and names the conflicting operations.
 */

import { atOnce } from '../base/at-once.ts';
import type { PersistentVector } from '../base/persistent-vector.ts';
import type { EarlierWrite, EventId } from '../model/trace/trace-event.ts';
import type { Finding } from '../sim/protocol/claims.ts';
import { findingConflict } from './conflict.ts';
import { afterEarlier, type CheckedOperation } from './history.ts';
import { KeyCheck } from './key-check.ts';
import { isFinished, type TrackedOperation, undecided } from './noted.ts';

/** Indexed by operation. */
type History = PersistentVector<TrackedOperation>;

/** The step budget of a search. */
const MAX_STEPS = 300_000;
/** Each step may create and cache a value, so their total length is limited too. */
const MAX_CHARACTERS = 300_000_000;

/**
 * Names the unexplained response and the operation it contradicts. If the culprit failed, names the read that saw its
 * effect.
 */
export function violation(
  history: History,
  culprit: TrackedOperation,
  event: EventId,
  earlier: readonly EarlierWrite[],
): Finding {
  const operations = afterEarlier(operationsOn(history, [culprit.key]).get(culprit.key) ?? [], earlier);
  if (!culprit.failed)
    return conflict(
      history,
      operations,
      operations.findIndex(({ index }) => index === culprit.index),
    );
  const check = new KeyCheck(operations);
  const isRefuted = atOnce(check.advancing(stepsFor(operations))) === 'violated';
  const seen = conflict(history, operations, isRefuted ? atOnce(check.refuting()).stuck : 0);
  return { ...seen, events: [...seen.events, event] };
}

export function searchAll(history: History, keys: readonly string[], earlier: readonly EarlierWrite[]): Finding {
  for (const [key, all] of operationsOn(history, keys)) {
    const operations = afterEarlier(all, earlier);
    const check = new KeyCheck(operations);
    const outcome = atOnce(check.advancing(stepsFor(operations)));
    if (outcome === undefined) return undecided(key);
    if (outcome === 'violated') return conflict(history, operations, atOnce(check.refuting()).stuck);
  }
  return { holds: true, events: [], message: '' };
}

/** Fewer steps if appends make values long, but always enough to place every operation. */
function stepsFor(operations: readonly CheckedOperation[]): number {
  const longest = operations.reduce(
    (most, { result }) => Math.max(most, typeof result === 'string' ? result.length : 0),
    1,
  );
  return Math.min(MAX_STEPS, 2 * operations.length + Math.floor(MAX_CHARACTERS / longest));
}

function conflict(history: History, operations: readonly CheckedOperation[], stuck: number): Finding {
  const { operations: indices, message } = atOnce(findingConflict(operations, stuck));
  return { holds: false, events: eventsOf(history, indices), message };
}

/** Each operation's response event, or its invocation if it has none. For the last operation, both. */
function eventsOf(history: History, indices: readonly number[]): readonly EventId[] {
  const events = indices.flatMap((index, position) => {
    const operation = history.get(index);
    if (operation === undefined) return [];
    const answer = isFinished(operation) ? operation.return : operation.invoke;
    return position === indices.length - 1 ? [operation.invoke, answer] : [answer];
  });
  return [...new Set(events)].sort((a, b) => a - b);
}

/** For each key, the operations that may have taken effect. Reads without a response are omitted. */
function operationsOn(history: History, keys: readonly string[]): ReadonlyMap<string, readonly TrackedOperation[]> {
  const byKey = new Map(keys.map((key): [string, TrackedOperation[]] => [key, []]));
  for (const operation of history.slice(0))
    if (operation !== undefined && !operation.failed && (operation.op !== 'read' || isFinished(operation)))
      byKey.get(operation.key)?.push(operation);
  return byKey;
}
