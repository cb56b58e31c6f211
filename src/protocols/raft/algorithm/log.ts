/** The replicated log: indices from 1, versions share structure. A snapshot may stand in for its first entries. */

import { PersistentVector } from '../../toolkit.ts';
import type { Configuration, Entry, Snapshot } from './messages.ts';

export interface Log {
  readonly snapshot: Snapshot;
  /** The entries after the snapshot. */
  readonly entries: PersistentVector<Entry>;
  /** The latest configuration entry; null: the cluster is as it started. */
  readonly configured: Configured | null;
}

export interface Configured {
  readonly index: number;
  readonly configuration: Configuration;
  /** In force again if this entry is removed. */
  readonly before: Configured | null;
}

const NO_SNAPSHOT: Snapshot = {
  lastIncludedIndex: 0,
  lastIncludedTerm: 0,
  configuration: null,
  values: [],
  sessions: [],
};

export const EMPTY_LOG: Log = logOf(NO_SNAPSHOT);

/** A log that is nothing but this snapshot. */
export function logOf(snapshot: Snapshot): Log {
  const { lastIncludedIndex: index, configuration } = snapshot;
  const configured = configuration === null ? null : { index, configuration, before: null };
  return { snapshot, entries: PersistentVector.empty(), configured };
}

/** The last index that the snapshot stands in for; 0: there is no snapshot. */
export function compactedIndex(log: Log): number {
  return log.snapshot.lastIncludedIndex;
}

export function lastIndex(log: Log): number {
  return compactedIndex(log) + log.entries.length;
}

/** 0 where it is not known: outside the log, or inside the snapshot. */
export function termAt(log: Log, index: number): number {
  return index === compactedIndex(log) ? log.snapshot.lastIncludedTerm : (entryAt(log, index)?.term ?? 0);
}

export function entryAt(log: Log, index: number): Entry | undefined {
  return log.entries.get(index - compactedIndex(log) - 1);
}

/** Whether the log has this entry. A snapshot holds only committed entries, which are the same in every log. */
export function hasEntry(log: Log, index: number, term: number): boolean {
  return index < compactedIndex(log) || (index <= lastIndex(log) && termAt(log, index) === term);
}

/** Entries `first` to `last`, both included. `first` is after the snapshot. */
export function entriesBetween(log: Log, first: number, last: number): readonly Entry[] {
  return log.entries.slice(first - compactedIndex(log) - 1, last - compactedIndex(log));
}

/** The term at each index, as `termAt` knows it. */
export function termsOf(log: Log): readonly number[] {
  return Array.from({ length: lastIndex(log) }, (_, place) => termAt(log, place + 1));
}

export function append(log: Log, entry: Entry): Log {
  const { configuration } = entry;
  const configured =
    configuration === undefined ? log.configured : { index: lastIndex(log) + 1, configuration, before: log.configured };
  return { snapshot: log.snapshot, entries: log.entries.push(entry), configured };
}

/** Without the entries after `index`. The snapshot stays whole. */
export function truncate(log: Log, index: number): Log {
  if (index >= lastIndex(log)) return log;
  const entries = log.entries.take(Math.max(0, index - compactedIndex(log)));
  return { snapshot: log.snapshot, entries, configured: configuredAt(log, compactedIndex(log) + entries.length) };
}

/** The snapshot replaces the entries that it includes. */
export function compact(log: Log, snapshot: Snapshot): Log {
  const kept = entriesBetween(log, snapshot.lastIncludedIndex + 1, lastIndex(log));
  return { snapshot, entries: PersistentVector.of(kept), configured: log.configured };
}

/** The latest configuration entry up to `index`. */
export function configuredAt(log: Log, index: number): Configured | null {
  let { configured } = log;
  while (configured !== null && configured.index > index) configured = configured.before;
  return configured;
}

/** The index up to which the log already has `entries`, which follow `prevIndex`. */
export function lastMatch(log: Log, prevIndex: number, entries: readonly Entry[]): number {
  const first = entries.findIndex(({ term }, place) => !hasEntry(log, prevIndex + place + 1, term));
  return prevIndex + (first < 0 ? entries.length : first);
}
