/** A value with its version, and the order of versions. */

import { type Ballot, compareNames, type ProcessId } from '../../toolkit.ts';

/** Two writers can choose the same version: the writer's id breaks the tie (Lynch, Shvartsman 1997). */
export type Entry = {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  readonly writer: ProcessId;
};

/** A key that was never written has no entry, and every entry is newer than none. */
export function isNewer(one: Entry | null | undefined, other: Entry | null | undefined): boolean {
  if (one == null || other == null) return one != null;
  return one.version === other.version ? compareNames(one.writer, other.writer) > 0 : one.version > other.version;
}

/** Version and writer as one fact of a rule. Tags are ordered like ballots, and as by `isNewer`. */
export function tagOf(entry: Entry | null | undefined): Ballot | null {
  return entry == null ? null : { round: entry.version, process: entry.writer };
}

export function hasSameTag(one: Entry | null, other: Entry): boolean {
  return one?.version === other.version && one.writer === other.writer;
}

export function newestOf(entries: readonly (Entry | null)[]): Entry | null {
  return entries.reduce((newest, entry) => (isNewer(entry, newest) ? entry : newest), null);
}

/** `x=new (v2)`. */
export function entryText(entry: Entry | null): string {
  return entry === null ? 'nothing' : `${entry.key}=${entry.value} (v${entry.version})`;
}
