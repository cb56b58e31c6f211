/**
 * Session guarantees (Terry et al. 1994): what one client may rely on, whatever others see.
 *
 * A version is a value that one write gave a key, so values must be distinct: of keys whose values repeat, and of keys
 * with appends, nothing is decided. Version a is older than b where that is certain: nothing written is older than
 * everything; of two writes of one client the earlier is older; a version that a client read is older than what it
 * writes to that key afterwards; and whatever follows from these. A guarantee is violated only where a client goes back
 * to a version that is certainly older.
 */
import type { Operation } from '../sim/trace-event.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { hadSaid, keyText, says } from './operation-clauses.ts';
import { onlyObserves, type State } from './register.ts';
import { operationsToCheck, partition } from './to-check.ts';

const GUARANTEES = ['read your writes', 'monotonic reads', 'monotonic writes', 'writes follow reads'] as const;
export type Guarantee = (typeof GUARANTEES)[number];

export interface SessionVerdict {
  readonly guarantee: Guarantee;
  readonly verdict: 'holds' | 'violated' | 'undecided';
  /** Indices into the history; empty where nothing is violated. */
  readonly conflict: readonly number[];
  readonly message: string;
}

/** What a client saw or wrote before: a later read that finds less breaks a guarantee. */
interface Seen {
  readonly operation: CheckedOperation;
  readonly version: State;
  readonly wrote: boolean;
}

export function checkSessions(operations: readonly Operation[]): readonly SessionVerdict[] {
  const parts = [...partition(operationsToCheck(operations)).values()];
  const clear = parts.filter(isClear);
  const found = clear.flatMap(violationsOn);
  const skipped = parts.filter((part) => !isClear(part)).map(([operation]) => keyText(operation as CheckedOperation)); // parts are never empty
  return GUARANTEES.map((guarantee): SessionVerdict => {
    const violation = found.find((other) => other.guarantee === guarantee);
    if (violation !== undefined) return violation;
    if (skipped.length === 0)
      return { guarantee, verdict: 'holds', conflict: [], message: `No client contradicts ${guarantee}.` };
    const message = `Undecided: versions of ${skipped.slice(0, 5).join(', ')} cannot be told apart, for values repeat or are appended to.`;
    return { guarantee, verdict: 'undecided', conflict: [], message };
  });
}

function isClear(operations: readonly CheckedOperation[]): boolean {
  const written = operations.filter(({ op }) => op !== 'read').map(({ value }) => value);
  return operations.every(({ op }) => op !== 'append') && new Set(written).size === written.length;
}

function violationsOn(operations: readonly CheckedOperation[]): SessionVerdict[] {
  const writers = new Map(
    operations.filter((operation) => writes(operation)).map((operation) => [operation.value ?? '', operation]),
  );
  const older = olderVersions(operations);
  const found: SessionVerdict[] = [];
  for (const client of new Set(operations.map((operation) => operation.client))) {
    const seen: Seen[] = [];
    for (const operation of operations.filter((other) => other.client === client && isKnown(other))) {
      const version = versionRead(operation);
      const before = version === undefined ? undefined : seen.findLast((one) => isOlder(older, version, one.version));
      if (version !== undefined && before !== undefined)
        found.push(violation(operation, version, before, writers, operations));
      if (version !== undefined) seen.push({ operation, version, wrote: false });
      if (writes(operation)) seen.push({ operation, version: operation.value ?? '', wrote: true });
    }
  }
  return found;
}

/** Which guarantee a client that goes back breaks: by what it had seen, and by why that is newer. */
function violation(
  operation: CheckedOperation,
  version: State,
  before: Seen,
  writers: ReadonlyMap<string, CheckedOperation>,
  operations: readonly CheckedOperation[],
): SessionVerdict {
  const guarantee = before.wrote ? 'read your writes' : reasonOf(version, before.version, writers, operations);
  return {
    guarantee,
    verdict: 'violated',
    conflict: [before.operation.index, operation.index],
    message: `Against ${guarantee}: ${says(operation)} though ${hadSaid(before.operation)} before, which is newer.`,
  };
}

function reasonOf(
  old: State,
  newer: State,
  writers: ReadonlyMap<string, CheckedOperation>,
  operations: readonly CheckedOperation[],
): Guarantee {
  const first = old === null ? undefined : writers.get(old);
  const second = newer === null ? undefined : writers.get(newer);
  if (first === undefined || second === undefined) return 'monotonic reads';
  if (first.client === second.client) return 'monotonic writes';
  const read = operations.some(
    (operation) =>
      operation.client === second.client && operation.invoke <= second.invoke && versionRead(operation) === old,
  );
  return read ? 'writes follow reads' : 'monotonic reads';
}

/** For each version those that are certainly older, one step back. */
function olderVersions(operations: readonly CheckedOperation[]): ReadonlyMap<State, readonly State[]> {
  const older = new Map<State, readonly State[]>();
  for (const client of new Set(operations.map((operation) => operation.client))) {
    let latest: State[] = [];
    for (const operation of operations.filter((other) => other.client === client)) {
      const version = versionRead(operation);
      if (version !== undefined) latest = [...latest, version];
      if (!writes(operation)) continue;
      older.set(operation.value ?? '', [...(older.get(operation.value ?? '') ?? []), ...latest]);
      latest = [operation.value ?? ''];
    }
  }
  return older;
}

function isOlder(older: ReadonlyMap<State, readonly State[]>, version: State, than: State): boolean {
  if (version === than || than === null) return false;
  if (version === null) return true;
  const tried = new Set<State>();
  const open: State[] = [than];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    for (const before of older.get(next) ?? []) {
      if (before === version) return true;
      if (!tried.has(before)) open.push(before);
      tried.add(before);
    }
  }
  return false;
}

/** undefined: the operation tells of no version. */
function versionRead(operation: CheckedOperation): State | undefined {
  if (!isKnown(operation)) return undefined;
  if (operation.op === 'read') return operation.result as State;
  return operation.op === 'cas' && !onlyObserves(operation, operation.result)
    ? (operation.expected ?? null)
    : undefined;
}

function writes(operation: CheckedOperation): boolean {
  return operation.op === 'write' || (operation.op === 'cas' && !onlyObserves(operation, operation.result));
}
