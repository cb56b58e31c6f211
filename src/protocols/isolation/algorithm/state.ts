/** What the database holds: versions of each key, open and committed transactions, and a session for each client. */
import type { Micros, PersistentMap, ProcessId, RuleChanges } from '../../toolkit.ts';
import { countWhile, own, PersistentVector, rulesOver } from '../../toolkit.ts';
import type { DataStatement, Item, Query, Reply, Request } from './messages.ts';
import type { Level } from './options.ts';
import { matches, type Predicate } from './sql.ts';

/** Commits are numbered from 1. The initial value has the `writer` and the `commit` 0. */
export interface Version {
  readonly value: string | null;
  readonly writer: number;
  readonly commit: number;
}

export interface Read extends Item {
  readonly writer: number;
  /** The place of the version among those of its key; null if it was not committed yet. */
  readonly index: number | null;
  /** Set if the statement only tested the row, and then wrote a value that does not depend on it. */
  readonly isBlind?: true;
}

/** A read by predicate. It stands for the rows that did not match; those that did are `Read`s. */
export interface Scan {
  readonly op: Query['op'];
  readonly where: string;
  readonly predicate: Predicate;
  /** The number of commits that it saw. */
  readonly at: number;
  readonly found: readonly string[];
  /** The keys that it does not stand for: those that it read, and those that its transaction had written. */
  readonly except: readonly string[];
  /** Set if it tested only these keys. */
  readonly only?: readonly string[];
}

export interface Transaction {
  readonly id: number;
  readonly client: ProcessId;
  /** The number of commits before its first statement on data; null until then. */
  readonly snapshot: number | null;
  /** The first and the latest read of each key. Reads between them add no cycle, and reads of own writes none at all. */
  readonly reads: readonly Read[];
  /** Likewise the first and the latest of each query. */
  readonly scans: readonly Scan[];
  /** The latest write of each key. A deletion writes null. */
  readonly writes: readonly Item[];
}

export interface Committed extends Transaction {
  readonly commit: number;
  /** For each write, the value before it. */
  readonly replaced: readonly (string | null)[];
  /** The first of the earlier commits that changed what it had read, or null. */
  readonly overwrittenBy: number | null;
}

export interface Session extends Omit<Request, 'statement' | 'gaveUp'> {
  /** The number of transactions that the client has begun. */
  readonly begun: number;
  /** The answer to the latest request, for a client that asks again; null while it waits. */
  readonly reply: Reply | null;
  /** Set from an abort until the client ends the transaction. Statements get this answer meanwhile. */
  readonly failure: Pick<Reply, 'txn' | 'reason'> | null;
}

/** A statement that waits for a lock. */
export interface Waiter {
  readonly client: ProcessId;
  readonly statement: DataStatement;
  /** The number of commits before it arrived. */
  readonly since: number;
}

export interface Store {
  readonly level: Level;
  readonly numbering: 'by-start' | 'by-client';
  readonly clients: readonly ProcessId[];
  readonly deadlockTimeout: Micros;
  readonly rules: RuleChanges;
  /** By key, oldest first. */
  readonly versions: PersistentMap<PersistentVector<Version>>;
  /** In the order of their commits. */
  readonly committed: PersistentVector<Committed>;
  /** For serializable snapshots: by key, the latest point in the commit order at which a committed reader stands. */
  readonly readAt: PersistentMap<number>;
  readonly begun: number;
  /** Oldest first; at most one for each client. */
  readonly open: readonly Transaction[];
  readonly waiting: readonly Waiter[];
  readonly isCheckDue: boolean;
  readonly sessions: Readonly<Record<ProcessId, Session>>;
}

export const rule = rulesOver(({ rules }: Store) => rules, {
  written: ['number', 'the number of the key’s latest commit'],
  snapshot: ['number', 'the number of the last commit in its snapshot'],
  overwrites: ['number', 'the later writes to what it has read'],
  missed: ['condition', 'it missed a write of a committed transaction'],
  wasMissed: ['condition', 'it is B: a committed A missed its write, and C committed first'],
  missedPivot: ['condition', 'it is A: it missed a write of a committed pivot, and C committed first'],
});

const MISSING: Version = { value: null, writer: 0, commit: 0 };
const NEVER_WRITTEN = PersistentVector.of([MISSING]);

export function versionsOf({ versions }: Store, key: string): PersistentVector<Version> {
  return versions.get(key) ?? NEVER_WRITTEN;
}

/** The newest version that was committed by `snapshot`, with its place. */
export function versionAt(store: Store, key: string, snapshot = Infinity): Version & { readonly index: number } {
  const versions = versionsOf(store, key);
  const committed = countWhile(versions, ({ commit }) => commit <= snapshot);
  const index = Math.max(committed - 1, 0);
  return { ...(versions.get(index) ?? MISSING), index };
}

/** The latest committed value of each key. */
export function dataOf(store: Store): readonly Item[] {
  return store.versions.entries().map(([key]) => ({ key, value: versionAt(store, key).value }));
}

/** The version that has replaced the one that was read, if any. */
export function successorOf(store: Store, { key, index }: Read): Version | undefined {
  return index === null ? undefined : versionsOf(store, key).get(index + 1);
}

/** Whether the row would be a new one in the result of the scan. */
export function wouldFind({ predicate, except, only }: Scan, row: Item): boolean {
  return matches(predicate, row) && !except.includes(row.key) && (only?.includes(row.key) ?? true);
}

export function nameOfTransaction({ id }: Pick<Transaction, 'id'>): string {
  return `T${id}`;
}

export function openOf({ open }: Store, client: ProcessId): Transaction | undefined {
  return open.find((one) => one.client === client);
}

export function writeOf({ writes }: Transaction, key: string): Item | undefined {
  return writes.find((one) => one.key === key);
}

export function sessionOf({ sessions }: Store, client: ProcessId): Session {
  return own(sessions, client) ?? { begun: 0, request: 0, connection: 0, reply: null, failure: null };
}

export function withSession(store: Store, client: ProcessId, change: Partial<Session>): Store {
  return { ...store, sessions: { ...store.sessions, [client]: { ...sessionOf(store, client), ...change } } };
}
