/** The dependencies that follow from what is known of the versions. */
import type { Dependency, Transaction } from './transaction.ts';
import { INITIAL, type KeyVersions } from './versions.ts';

/** Of a key, the version `before` comes at some point before the version `after`. */
export interface Succession {
  readonly of: KeyVersions;
  readonly before: number;
  readonly after: number;
}

/**
 * The readers of a version precede each later one. So many unordered ones are linked to them, which keeps the graph
 * linear. A missing dependency can hide a cycle here, but not from the complete order that `holds` needs.
 */
const MAX_SUCCESSORS = 32;

/** Those that hold in every order of the unordered versions, or else a worse cycle does. */
export function knownDependencies(keys: readonly KeyVersions[]): readonly Dependency[] {
  const found: Dependency[] = [];
  for (const of of keys) {
    const { key, ordered, unordered, readers } = of;
    for (const succession of successionsIn(of, ordered)) addSuccession(found, succession);
    const last = ordered.at(-1) ?? INITIAL;
    [...unordered].forEach((after, at) => {
      if (last !== INITIAL) found.push({ kind: 'write-write', from: last, to: after, key });
      if (at < MAX_SUCCESSORS) addOverwrite(found, { of, before: last, after });
    });
    for (const [before, itsReaders] of readers) {
      if (before !== INITIAL) for (const to of itsReaders) found.push({ kind: 'write-read', from: before, to, key });
      // A transaction writes after what it has read.
      for (const after of updatersOf(of, before).slice(0, MAX_SUCCESSORS)) addOverwrite(found, { of, before, after });
    }
  }
  return found;
}

/** The unordered versions whose writers read `version`. */
export function updatersOf({ readers, unordered }: KeyVersions, version: number): readonly number[] {
  return unordered.size === 0 ? [] : [...(readers.get(version) ?? [])].filter((reader) => unordered.has(reader));
}

export function successionsIn(of: KeyVersions, order: readonly number[]): readonly Succession[] {
  return order.slice(1).map((after, at) => ({ of, before: order[at] ?? INITIAL, after }));
}

export function dependenciesOf(successions: readonly Succession[]): readonly Dependency[] {
  const found: Dependency[] = [];
  for (const succession of successions) addSuccession(found, succession);
  return found;
}

function addSuccession(found: Dependency[], succession: Succession): void {
  const { of, before, after } = succession;
  if (before !== INITIAL) found.push({ kind: 'write-write', from: before, to: after, key: of.key });
  addOverwrite(found, succession);
}

function addOverwrite(found: Dependency[], { of, before, after }: Succession): void {
  for (const from of of.readers.get(before) ?? [])
    if (from !== after) found.push({ kind: 'read-write', from, to: after, key: of.key });
}

/** A transaction of unknown outcome may commit at any later time, so it precedes nothing. */
export function processOrder(
  transactions: readonly Transaction[],
  committed: ReadonlySet<number>,
): readonly Dependency[] {
  const found: Dependency[] = [];
  const latest = new Map<string, number>();
  transactions.forEach(({ client, status }, to) => {
    if (client === undefined || !committed.has(to)) return;
    const from = latest.get(client);
    if (from !== undefined) found.push({ kind: 'process', from, to, key: '' });
    if (status === 'committed') latest.set(client, to);
  });
  return found;
}
