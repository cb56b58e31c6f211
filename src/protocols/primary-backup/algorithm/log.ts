/** A server's log. Each slot also holds the data as of its entry, so a rollback only has to shorten the log. */
import { PersistentMap, type PersistentVector, type ProcessId } from '../../toolkit.ts';
import type { Entry, Write } from './messages.ts';

interface Data {
  readonly values: PersistentMap<string>;
  /** By client: the index of its latest write. */
  readonly latest: PersistentMap<number>;
}

export type Log = PersistentVector<Data & { readonly entry: Entry }>;

const NO_DATA: Data = { values: PersistentMap.empty(), latest: PersistentMap.empty() };

export function appended(log: Log, entry: Entry): Log {
  const { values, latest } = log.get(log.length - 1) ?? NO_DATA;
  const index = log.length + 1;
  return log.push({ entry, values: values.set(entry.key, entry.value), latest: latest.set(entry.client, index) });
}

export function entryAt(log: Log, index: number): Entry | undefined {
  return log.get(index - 1)?.entry;
}

/** 0 outside the log. */
export function epochAt(log: Log, index: number): number {
  return entryAt(log, index)?.epoch ?? 0;
}

export function entriesAfter(log: Log, index: number, end: number = log.length): readonly Entry[] {
  return log.slice(index, end).map(({ entry }) => entry);
}

/** The value of a key after the entries up to `index`. */
export function valueAt(log: Log, index: number, key: string): string | null {
  return log.get(index - 1)?.values.get(key) ?? null;
}

/** The index of a client's latest write up to `index`; 0 if there is none. */
export function latestOf(log: Log, client: ProcessId, index: number = log.length): number {
  return log.get(index - 1)?.latest.get(client) ?? 0;
}

/** The last index at which this log can agree with one whose entry at `index` is of `epoch`. Epochs only grow in a log. */
export function lastPossibleMatch(log: Log, index: number, epoch: number): number {
  let match = Math.min(index, log.length);
  while (epochAt(log, match) > epoch) match -= 1;
  return match;
}

/** Whether the log has this write. It is usually at `index`, but a retry after a failover can put it elsewhere. */
export function contains(log: Log, write: Pick<Write, 'client' | 'request'> & { readonly index: number }): boolean {
  const { client, request, index } = write;
  const expected = entryAt(log, index);
  if (expected?.client === client && expected.request === request) return true;
  let at = latestOf(log, client);
  while ((entryAt(log, at)?.request ?? 0) > request) at = latestOf(log, client, at - 1);
  return entryAt(log, at)?.request === request;
}
