/**
 * Locks and deadlocks. Every lock is held until its transaction ends, so the locks follow from the reads and writes of
 * the open transactions. A request waits only for holders, not for earlier waiters: readers can starve a writer.
 */
import type { ProcessId } from '../../toolkit.ts';
import { ESWARAN } from './options.ts';
import { type Plan, planOf } from './plan.ts';
import { matches } from './sql.ts';
import { openOf, rule, type Scan, type Store, type Transaction, type Waiter, writeOf } from './state.ts';

export interface Lock {
  /** For a predicate lock, its condition. */
  readonly key: string;
  readonly mode: 'read' | 'write';
}

export const keepsReadLocks = rule('keeps-read-locks', {
  says: 'It holds a read lock on each row until it ends.',
  source: ESWARAN,
  is: 'true',
});

export const locksPredicates = rule('locks-predicates', {
  says: 'A query also locks its condition, which covers rows that do not exist yet.',
  source: ESWARAN,
  is: 'true',
});

function holdsReadLocks(store: Store): boolean {
  return store.level === 'two-phase-locking' && keepsReadLocks(store);
}

function lockedScans(store: Store, { scans }: Transaction): readonly Scan[] {
  return holdsReadLocks(store) && locksPredicates(store) ? scans : [];
}

export function locksOf(store: Store, txn: Transaction): readonly Lock[] {
  if (store.level === 'optimistic') return [];
  const read = holdsReadLocks(store) ? [...new Set(txn.reads.map(({ key }) => key))] : [];
  const conditions = [...new Set(lockedScans(store, txn).map(({ where }) => where))];
  return [
    ...read.filter((key) => writeOf(txn, key) === undefined).map((key): Lock => ({ key, mode: 'read' })),
    ...conditions.map((key): Lock => ({ key, mode: 'read' })),
    ...txn.writes.map(({ key }): Lock => ({ key, mode: 'write' })),
  ];
}

/** The locks of other clients that keep the statement from running, one for each holder. */
export function obstaclesOf(
  store: Store,
  { client, statement, since }: Waiter,
): readonly { readonly holder: ProcessId; readonly key: string }[] {
  const txn = openOf(store, client);
  if (txn === undefined || store.level === 'optimistic') return [];
  const plan = planOf(store, txn, statement, since);
  return store.open.flatMap((other) => {
    const key = other === txn ? undefined : conflictingLock(store, plan, other);
    return key === undefined ? [] : { holder: other.client, key };
  });
}

function conflictingLock(
  store: Store,
  { reads, scans, targets, writes }: Plan,
  holder: Transaction,
): string | undefined {
  const locked = holdsReadLocks(store) ? [...holder.writes, ...holder.reads] : holder.writes;
  const target = locked.find(({ key }) => targets.includes(key));
  if (target !== undefined || store.level !== 'two-phase-locking') return target?.key;
  const read = holder.writes.find(
    (row) => reads.some(({ key }) => key === row.key) || scans.some(({ predicate }) => matches(predicate, row)),
  );
  return (
    read?.key ??
    lockedScans(store, holder).find(({ predicate }) => writes.some((row) => matches(predicate, row)))?.where
  );
}

export function blockersOf(store: Store, waiter: Waiter): readonly ProcessId[] {
  return obstaclesOf(store, waiter).map(({ holder }) => holder);
}

/** The transactions that wait for themselves through others, oldest first. */
export function deadlocked(store: Store): readonly Transaction[] {
  const waitsFor = new Map(store.waiting.map((waiter) => [waiter.client, blockersOf(store, waiter)]));
  return store.open.filter(({ client }) => {
    const reached = new Set(waitsFor.get(client));
    for (const other of reached) for (const next of waitsFor.get(other) ?? []) reached.add(next);
    return reached.has(client);
  });
}
