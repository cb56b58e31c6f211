/**
 * Cycles through reads by predicate (Adya, Liskov, O'Neil 2000). The rows that a query returns are ordinary reads. For
 * each other row, the query comes after the commit that last made it stop matching, and before the next that makes it
 * match. The checker knows only keys, so each such conflict is materialized as a key of its own.
 */
import type { Access, Anomaly, IsolationLevel, Transaction, VersionOrder } from '../../toolkit.ts';
import { abridged, checkTransactions } from '../../toolkit.ts';
import { type Item, itemText, short } from '../algorithm/messages.ts';
import { type Committed, nameOfTransaction, type Scan, wouldFind } from '../algorithm/state.ts';

interface Conflict {
  readonly reader: Committed;
  readonly scan: Scan;
  readonly writer: Committed;
  readonly write: Item;
  /** Whether the query came before the write. */
  readonly isMissed: boolean;
}

/** `history` has the reads and writes of `commits`, in the same order, and no forbidden cycle of its own. */
export function predicateAnomaly(
  commits: readonly Committed[],
  history: readonly Transaction[],
  level: IsolationLevel,
  order: VersionOrder,
): Anomaly | undefined {
  const found = commits.flatMap((reader) => conflictsOf(reader, commits));
  if (found.length === 0) return undefined;
  const taken = new Set(history.flatMap(({ accesses }) => accesses.map(({ key }) => key)));
  const conflicts = new Map<string, Conflict>();
  const added = new Map(history.map(({ name }): [string, Access[]] => [name, []]));
  const fullOrder = new Map(order);
  found.forEach((conflict, index) => {
    let key = `#${index}`;
    while (taken.has(key)) key += '#';
    const writer = nameOfTransaction(conflict.writer);
    conflicts.set(key, conflict);
    fullOrder.set(key, [writer]);
    added.get(writer)?.push({ op: 'write', key, value: writer });
    added.get(nameOfTransaction(conflict.reader))?.push({ op: 'read', key, value: conflict.isMissed ? null : writer });
  });
  const full = history.map((txn) => ({ ...txn, accesses: [...txn.accesses, ...(added.get(txn.name) ?? [])] }));
  const result = checkTransactions(full, level, fullOrder);
  return result.verdict === 'violated' ? inTermsOfQueries(result.anomaly, conflicts) : undefined;
}

/** At most one with each writer in each direction. */
function conflictsOf(reader: Committed, commits: readonly Committed[]): readonly Conflict[] {
  const byWriter = new Map<string, Conflict>();
  for (const scan of reader.scans) {
    const before = new Map<string, Conflict>();
    const after = new Map<string, Conflict>();
    for (const writer of commits) {
      const isMissed = writer.commit > scan.at;
      writer.writes.forEach((write, index) => {
        const { key } = write;
        const matched = wouldFind(scan, { key, value: writer.replaced[index] ?? null });
        if (matched !== isMissed && wouldFind(scan, write) === isMissed && !after.has(key))
          (isMissed ? after : before).set(key, { reader, scan, writer, write, isMissed });
      });
    }
    for (const one of [...before.values(), ...after.values()])
      if (one.writer !== reader) byWriter.set(`${one.writer.id} ${one.isMissed}`, one);
  }
  return [...byWriter.values()];
}

function inTermsOfQueries(anomaly: Anomaly, conflicts: ReadonlyMap<string, Conflict>): Anomaly {
  const used = anomaly.dependencies.flatMap(({ key }) => conflicts.get(key) ?? []);
  const dependencies = anomaly.dependencies.map((one) => ({
    ...one,
    key: conflicts.get(one.key)?.write.key ?? one.key,
  }));
  const keys = [...new Set(dependencies.map(({ key }) => key))];
  const missesRow = used.some(({ isMissed }) => isMissed);
  const label = ({ where }: Scan): string => `(${where})`;
  const queriesOf = (name: string): Access[] =>
    [
      ...new Set(
        used
          .filter(({ reader }) => nameOfTransaction(reader) === name)
          .flatMap(({ reader, scan }) => reader.scans.filter(({ where }) => where === scan.where)),
      ),
    ]
      .sort((a, b) => a.at - b.at)
      .map((scan) => ({ op: 'read-list', key: label(scan), values: scan.found, where: scan.where }));
  return {
    code: missesRow && anomaly.code === 'G2-item' ? 'G2' : anomaly.code,
    name: anomaly.code === 'G-single' && (missesRow || keys.length === 1) ? 'phantom' : anomaly.name,
    transactions: anomaly.transactions.map((txn) => ({
      ...txn,
      accesses: [...queriesOf(txn.name), ...txn.accesses.filter(({ key }) => !conflicts.has(key))],
    })),
    dependencies,
    keys: [...keys, ...used.map(({ scan }) => label(scan))],
    explanation: anomaly.explanation.map((sentence, index) => {
      const key = anomaly.dependencies[index]?.key ?? '';
      const conflict = conflicts.get(key);
      return conflict !== undefined && sentence.includes(key) ? sentenceOf(conflict) : sentence;
    }),
    // Adya's repeatable read allows phantoms.
    rulesOut: anomaly.rulesOut.filter((level) => !missesRow || level !== 'repeatable-read'),
  };
}

function sentenceOf(conflict: Conflict): string {
  const reader = nameOfTransaction(conflict.reader);
  const writer = nameOfTransaction(conflict.writer);
  const { scan, write, isMissed } = conflict;
  const where = abridged(scan.where, 40);
  const change = write.value === null ? `deleted ${short(write.key)}` : `wrote ${itemText(write)}`;
  return isMissed
    ? `${reader} comes before ${writer}: ${reader} searched for ${where} and did not see ${writer}’s row ${itemText(write)}.`
    : `${writer} comes before ${reader}: ${writer} ${change}, so ${reader}’s search for ${where} did not find that row.`;
}
