/** What the reads of a history tell of each key: who read whose version, and in which order the versions came. */
import type { Access, ReadCode, Transaction, VersionOrder } from './transaction.ts';

/** A version is named by the index of the transaction that wrote it. This one was there at first. */
export const INITIAL = -1;

export interface KeyVersions {
  readonly key: string;
  /** The first versions, in their known order, from `INITIAL`. A writer that was interrupted comes twice. */
  readonly ordered: readonly number[];
  /** The other committed versions. They come later, in an order that the history does not tell. */
  readonly unordered: ReadonlySet<number>;
  /** For each version, the other transactions that read it. */
  readonly readers: ReadonlyMap<number, ReadonlySet<number>>;
}

/** A read that is wrong whatever the order of the transactions. */
export interface BadRead {
  readonly code: ReadCode;
  readonly key: string;
  readonly reader: number;
  /** The writer of `value`, or the reader of a list that does not fit. */
  readonly other?: number | undefined;
  readonly value: string;
}

export interface Versions {
  readonly keys: readonly KeyVersions[];
  /** The first of each kind. */
  readonly badReads: ReadonlyMap<ReadCode, BadRead>;
  /** Keys that are left out, because a value was written to them twice, or their initial value was. */
  readonly ambiguous: readonly string[];
  readonly committed: ReadonlySet<number>;
}

interface Write {
  readonly writer: number;
  readonly value: string;
  /** The writer's write of this key before it. */
  readonly previous: Write | undefined;
  isLast: boolean;
}

interface Read {
  readonly reader: number;
  readonly access: Extract<Access, { op: 'read' | 'read-list' }>;
  /** The reader's latest write of this key before the read. */
  readonly own: Write | undefined;
}

interface KeyLog {
  readonly key: string;
  readonly writes: Map<string, Write>;
  readonly reads: Read[];
  isAmbiguous: boolean;
}

/** Filled in while the keys are read. */
interface Findings {
  readonly transactions: readonly Transaction[];
  readonly badReads: Map<ReadCode, BadRead>;
  /** Writers that a committed transaction read from. */
  readonly seen: Set<number>;
}

/** `allowsDirtyReads`: a transaction of unknown outcome may have aborted although its writes were read. */
export function versionsOf(
  transactions: readonly Transaction[],
  order: VersionOrder | undefined,
  allowsDirtyReads: boolean,
): Versions {
  const logs = logsOf(transactions);
  const findings: Findings = { transactions, badReads: new Map(), seen: new Set() };
  const clear = logs
    .filter(({ isAmbiguous }) => !isAmbiguous)
    .map((log) => ({ log, listed: listOrder(log, findings), readers: readersOf(log, findings) }));
  const committed = new Set<number>();
  transactions.forEach(({ status }, index) => {
    if (status === 'committed' || (status === 'unknown' && !allowsDirtyReads && findings.seen.has(index)))
      committed.add(index);
  });
  const indexOf = new Map(order && transactions.map(({ name }, index) => [name, index]));
  const keys = clear.map(({ log: { key, writes }, listed, readers }): KeyVersions => {
    const known = order?.get(key)?.flatMap((name) => indexOf.get(name) ?? []) ?? listed;
    const ordered = [INITIAL, ...known.filter((writer) => committed.has(writer))].filter(
      (writer, at, all) => writer !== all[at - 1],
    );
    const unordered = new Set<number>();
    for (const { writer } of writes.values()) if (committed.has(writer)) unordered.add(writer);
    for (const writer of ordered) unordered.delete(writer);
    return { key, ordered, unordered, readers };
  });
  const ambiguous = logs.filter(({ isAmbiguous }) => isAmbiguous).map(({ key }) => key);
  return { keys, badReads: findings.badReads, ambiguous, committed };
}

function logsOf(transactions: readonly Transaction[]): readonly KeyLog[] {
  const logs = new Map<string, KeyLog>();
  transactions.forEach(({ accesses, status }, index) => {
    const latest = new Map<string, Write>();
    for (const access of accesses) {
      const { key } = access;
      const log: KeyLog = logs.get(key) ?? { key, writes: new Map(), reads: [], isAmbiguous: false };
      logs.set(key, log);
      const own = latest.get(key);
      if (access.op === 'read' || access.op === 'read-list') {
        if (status === 'committed') log.reads.push({ reader: index, access, own });
        continue;
      }
      const { value, version = value } = access;
      const write = { writer: index, value, previous: own, isLast: true };
      if (own !== undefined) own.isLast = false;
      if (version === null || log.writes.has(version)) log.isAmbiguous = true;
      else log.writes.set(version, write);
      latest.set(key, write);
    }
  });
  return [...logs.values()];
}

function report({ badReads }: Findings, bad: BadRead): void {
  if (!badReads.has(bad.code)) badReads.set(bad.code, bad);
}

/** The write behind a value that was read, if there is one. */
function writeSeen(log: KeyLog, reader: number, version: string, findings: Findings): Write | undefined {
  const { key } = log;
  const write = log.writes.get(version);
  if (write === undefined) report(findings, { code: 'garbage-read', key, reader, value: version });
  else if (findings.transactions[write.writer]?.status === 'aborted')
    report(findings, { code: 'G1a', key, reader, other: write.writer, value: write.value });
  else findings.seen.add(write.writer);
  return write;
}

function readersOf(log: KeyLog, findings: Findings): KeyVersions['readers'] {
  const { key } = log;
  const readers = new Map<number, Set<number>>();
  for (const { reader, access, own } of log.reads) {
    const version = versionRead(access);
    const write = version === null ? undefined : writeSeen(log, reader, version, findings);
    if (own !== undefined) {
      if (write !== own) report(findings, { code: 'internal', key, reader, value: own.value });
    } else if (write?.writer === reader) report(findings, { code: 'future-read', key, reader, value: write.value });
    else if (write?.isLast === false)
      report(findings, { code: 'G1b', key, reader, other: write.writer, value: write.value });
    else if (write !== undefined || version === null) {
      const writer = write?.writer ?? INITIAL;
      readers.set(writer, (readers.get(writer) ?? new Set()).add(reader));
    }
  }
  return readers;
}

function versionRead(access: Read['access']): string | null {
  if (access.op === 'read-list') return access.values.at(-1) ?? null;
  return access.version === undefined ? access.value : access.version;
}

/** A list holds its own past: the longest read shows the order of the appends, and every other read is a prefix of it. */
function listOrder(log: KeyLog, findings: Findings): readonly number[] {
  const { key } = log;
  const lists = log.reads.flatMap(({ reader, access }) => (access.op === 'read-list' ? [{ reader, ...access }] : []));
  if (lists.length === 0) return [];
  const longest = lists.reduce((best, list) => (list.values.length > best.values.length ? list : best));
  for (const { reader, values } of lists) {
    const value = values.find((one, at) => one !== longest.values[at]);
    if (value === undefined) continue;
    report(findings, { code: 'incompatible-order', key, reader, other: longest.reader, value });
    writesIn(log, reader, values, findings);
  }
  const writes = writesIn(log, longest.reader, longest.values, findings);
  const writers = [...writes].map(({ writer }) => writer);
  // A writer whose later appends nobody read made them after the whole list.
  const resumed = [...log.writes.values()].filter(
    (write) => write.previous !== undefined && writes.has(write.previous) && !writes.has(write),
  );
  return [...writers, ...resumed.map(({ writer }) => writer).filter((writer) => writer !== writers.at(-1))];
}

function writesIn(log: KeyLog, reader: number, values: readonly string[], findings: Findings): ReadonlySet<Write> {
  const { key } = log;
  const writes = new Set<Write>();
  for (const value of values) {
    const write = writeSeen(log, reader, value, findings);
    if (write === undefined) continue;
    if (writes.has(write)) report(findings, { code: 'duplicate-elements', key, reader, other: write.writer, value });
    else if (write.previous !== undefined && !writes.has(write.previous))
      report(findings, { code: 'torn-appends', key, reader, other: write.writer, value });
    writes.add(write);
  }
  return writes;
}
