/** What a statement would read and write if it ran now. Its locks and its execution both follow from this. */
import { assert } from '../../toolkit.ts';
import { type DataStatement, type Item, type Query, whereText } from './messages.ts';
import { BERENSON, readsSnapshot } from './options.ts';
import { assigned, matches, parseClauses } from './sql.ts';
import { type Read, rule, type Scan, type Store, type Transaction, versionAt, writeOf } from './state.ts';

export interface Plan {
  readonly reads: readonly Read[];
  readonly scans: readonly Scan[];
  /** The keys that it needs write locks for. */
  readonly targets: readonly string[];
  readonly writes: readonly Item[];
  /** The answer to the client. */
  readonly rows: readonly Item[];
  readonly refusal?: 'not-met' | 'not-a-number' | 'duplicate-key';
}

const NOTHING: Plan = { reads: [], scans: [], targets: [], writes: [], rows: [] };

export const hidesWrites = rule('hides-writes', {
  says: 'It does not see the uncommitted writes of others.',
  source: `${BERENSON}, P1`,
  is: 'true',
});

export function readsDirty(store: Store): boolean {
  return store.level === 'read-uncommitted' || !hidesWrites(store);
}

/** `since` is the number of commits before the statement arrived. */
export function planOf(store: Store, txn: Transaction, statement: DataStatement, since: number): Plan {
  if (!('key' in statement))
    return statement.op === 'select' ? select(store, txn, statement) : change(store, txn, statement, since);
  const { key } = statement;
  const seen = visible(store, txn, key, readPoint(store, txn), readsDirty(store));
  const writing = (value: string): Plan => ({
    ...NOTHING,
    targets: [key],
    writes: [{ key, value }],
    rows: [{ key, value }],
  });
  if (statement.op === 'write') return writing(statement.value);
  if (statement.op === 'insert')
    return seen.value === null
      ? { ...writing(statement.value), reads: [seen] }
      : { ...NOTHING, targets: [key], reads: [seen], refusal: 'duplicate-key' };
  if (statement.op === 'add') {
    const known = writeOf(txn, key) ?? txn.reads.findLast((one) => one.key === key);
    const reads = known === undefined ? [seen] : [];
    const sum = assigned({ operator: '+', operand: String(statement.amount) }, (known ?? seen).value);
    return sum === undefined
      ? { ...NOTHING, targets: [key], reads, refusal: 'not-a-number' }
      : { ...writing(sum), reads };
  }
  const plan = { ...NOTHING, reads: [seen], rows: [itemOf(seen)] };
  return statement.op === 'read' || seen.value === statement.value ? plan : { ...plan, refusal: 'not-met' };
}

function select(store: Store, txn: Transaction, query: Query): Plan {
  const { predicate } = clausesOf(query);
  const at = readPoint(store, txn);
  const table = keysOf(store).map((key) => visible(store, txn, key, at, readsDirty(store)));
  // It is a dirty read, too, if another's uncommitted write takes a row out of the result.
  const isHidden = ({ key, index }: Read): boolean =>
    index === null && matches(predicate, visible(store, txn, key, at));
  const reads = table.filter((row) => matches(predicate, row) || isHidden(row));
  const rows = reads.filter((row) => matches(predicate, row)).map(itemOf);
  return { ...NOTHING, reads, rows, scans: [scanOf(txn, query, at, rows, reads)] };
}

/** Otherwise they work on the latest versions, as under MySQL's repeatable read. */
export const updatesSnapshot = rule('updates-snapshot', {
  says: 'Update and delete find their rows in its snapshot.',
  source: 'PostgreSQL manual, §13.2.2',
  is: 'true',
});

/**
 * UPDATE and DELETE. Under read committed they find their rows when they arrive, and after a wait they test the new
 * versions of those rows only (PostgreSQL manual, §13.2.1).
 */
function change(store: Store, txn: Transaction, query: Query, since: number): Plan {
  const { predicate, assignment } = clausesOf(query);
  const now = readsSnapshot(store.level) && updatesSnapshot(store) ? readPoint(store, txn) : store.committed.length;
  const at = store.level === 'read-committed' || store.level === 'read-uncommitted' ? since : now;
  const targets = keysOf(store).filter((key) => matches(predicate, visible(store, txn, key, at)));
  const found = targets.map((key) => visible(store, txn, key, now));
  const reads = found.filter((row) => matches(predicate, row));
  const scans = [scanOf(txn, query, at, reads, found)];
  if (reads.length < found.length) scans.push({ ...scanOf(txn, query, now, reads, reads), only: targets });
  const writes: Item[] = [];
  for (const { key, value: old } of reads) {
    const value = assignment === null ? null : assigned(assignment, old);
    if (value === undefined) return { ...NOTHING, reads, scans, targets, refusal: 'not-a-number' };
    writes.push({ key, value });
  }
  const isBlind = assignment?.operator === '=';
  return { reads: isBlind ? reads.map((read) => ({ ...read, isBlind })) : reads, scans, targets, writes, rows: writes };
}

function scanOf(txn: Transaction, query: Query, at: number, rows: readonly Item[], read: readonly Item[]): Scan {
  const { predicate, assignment } = clausesOf(query);
  const row = assignment?.key == null ? undefined : `key = ${assignment.key}`;
  const where = row === undefined ? whereText(query) : query.where === undefined ? row : `${row} and (${query.where})`;
  const except = [...txn.writes, ...read].map(({ key }) => key);
  return { op: query.op, where, predicate, at, found: rows.map(({ key }) => key), except };
}

function clausesOf(query: Query) {
  const parsed = parseClauses(query);
  assert(parsed.ok, 'the scenario parser has checked the clauses');
  return parsed.value;
}

function keysOf({ versions, open }: Store): readonly string[] {
  const uncommitted = open.flatMap(({ writes }) => writes.map(({ key }) => key));
  return [...new Set([...versions.entries().map(([key]) => key), ...uncommitted])].sort();
}

/** The number of commits that a read sees. */
function readPoint({ level, committed }: Store, { snapshot }: Transaction): number {
  return readsSnapshot(level) && snapshot !== null ? snapshot : committed.length;
}

function visible(store: Store, txn: Transaction, key: string, at: number, isDirty = false): Read {
  for (const writer of isDirty ? [txn, ...store.open] : [txn]) {
    const written = writeOf(writer, key);
    if (written !== undefined) return { ...written, writer: writer.id, index: null };
  }
  const { value, writer, index } = versionAt(store, key, at);
  return { key, value, writer, index };
}

function itemOf({ key, value }: Item): Item {
  return { key, value };
}
