/** Runs one statement of an open transaction: it is answered, or it waits for a lock. */
import { andThen, type Effect, type ProcessId, type Reaction } from '../../toolkit.ts';
import { install, refusalOf } from './commit.ts';
import { obstaclesOf } from './locks.ts';
import { type Reason, type Reply, type Statement, send, step } from './messages.ts';
import { BERENSON, readsSnapshot } from './options.ts';
import { type Plan, planOf } from './plan.ts';
import { matches } from './sql.ts';
import { rule, type Scan, type Store, sessionOf, type Transaction, versionAt, withSession } from './state.ts';

export type Next = Reaction<Store>;

/** `since` is the number of commits before the statement arrived. */
export function execute(store: Store, txn: Transaction, statement: Statement, since: number): Next {
  const { client } = txn;
  if (statement.op === 'begin') return answer(store, client, { txn: txn.id, status: 'open' });
  if (statement.op === 'commit') return commit(store, txn);
  if (statement.op === 'abort') return fail(store, txn, 'requested');
  // The first statement on data takes the snapshot, not BEGIN (PostgreSQL manual, §13.2.2).
  if (txn.snapshot === null) {
    const started = { ...txn, snapshot: since };
    return execute(updated(store, started), started, statement, since);
  }
  const plan = planOf(store, txn, statement, since);
  if (plan.targets.some((key) => hasWriteConflict(store, txn, key))) return fail(store, txn, 'write-conflict');
  const waiter = { client, statement, since };
  const obstacles = obstaclesOf(store, waiter);
  if (obstacles[0] !== undefined) {
    const { key } = obstacles[0];
    const holders = obstacles.flatMap((one) => (one.key === key ? one.holder : []));
    return [{ ...store, waiting: [...store.waiting, waiter] }, [step('wait', { txn: txn.id, client, key, holders })]];
  }
  const { rows, refusal } = plan;
  const item = rows[0] === undefined ? {} : { item: rows[0] };
  return andThen([updated(store, withPlan(txn, plan)), stepsOf(txn, plan)], (next) =>
    refusal === undefined
      ? answer(next, client, { txn: txn.id, status: 'open', ...('key' in statement ? item : { rows }) })
      : fail(next, txn, refusal, item),
  );
}

/** The first updater wins, as in PostgreSQL: a later one waits for its lock, and aborts if it has committed. */
export const isWriteConflict = rule('write-conflict', {
  says: 'It is aborted if it writes a key that has changed since its snapshot.',
  source: `${BERENSON}, §4.2`,
  facts: ['written', 'snapshot'],
  is: 'written > snapshot',
});

function hasWriteConflict(store: Store, { snapshot }: Transaction, key: string): boolean {
  if (!readsSnapshot(store.level) || snapshot === null) return false;
  return isWriteConflict(store, { written: versionAt(store, key).commit, snapshot });
}

function withPlan(txn: Transaction, plan: Plan): Transaction {
  const written = new Set(plan.writes.map(({ key }) => key));
  const reads = plan.reads.filter(({ writer }) => writer !== txn.id);
  return {
    ...txn,
    reads: firstAndLatest(txn.reads, reads, ({ key, isBlind }) => `${isBlind} ${key}`),
    scans: firstAndLatest<Scan>(txn.scans, plan.scans, ({ op, where, only }) => JSON.stringify([op, where, only])),
    writes: [...txn.writes.filter(({ key }) => !written.has(key)), ...plan.writes],
  };
}

/** Appends `added`, and keeps only the first of the earlier entries with the same id. */
function firstAndLatest<Entry>(
  known: readonly Entry[],
  added: readonly Entry[],
  idOf: (entry: Entry) => string,
): readonly Entry[] {
  if (added.length === 0) return known;
  const ids = new Set(added.map(idOf));
  const unseen = new Set(ids);
  return [...known.filter((one) => !ids.has(idOf(one)) || unseen.delete(idOf(one))), ...added];
}

function stepsOf({ id: txn, client }: Transaction, { reads, scans, writes }: Plan): readonly Effect[] {
  const rows = reads.map(({ key, value }) => ({ key, value }));
  return [
    ...reads.map(({ key, value, writer, index }) =>
      step('read', { txn, client, key, value, writer, dirty: writer !== txn && index === null }),
    ),
    ...scans
      .slice(0, 1)
      .map(({ where, predicate }) =>
        step('search', { txn, client, where, rows: rows.filter((row) => matches(predicate, row)) }),
      ),
    ...writes.map((item) => step('write', { txn, client, ...item })),
  ];
}

function commit(store: Store, txn: Transaction): Next {
  const { id, client } = txn;
  const refusal = refusalOf(store, txn);
  if (refusal !== undefined) return fail(store, txn, refusal);
  const decision = step('decide', { txn: id, client, outcome: 'commit' });
  return andThen([closed(install(store, txn), txn), [decision]], (next) =>
    answer(next, client, { txn: id, status: 'committed' }),
  );
}

/** Aborts the transaction, and tells its client. */
export function fail(store: Store, txn: Transaction, reason: Reason, more: Pick<Reply, 'item'> = {}): Next {
  return andThen(abort(store, txn, reason), (next) =>
    answer(next, txn.client, { txn: txn.id, status: 'aborted', reason, ...more }),
  );
}

export function abort(store: Store, txn: Transaction, reason: Reason): Next {
  const { id, client } = txn;
  const next = withSession(closed(store, txn), client, { failure: { txn: id, reason } });
  return [next, [step('decide', { txn: id, client, outcome: 'abort', reason })]];
}

export function answer(store: Store, client: ProcessId, result: Omit<Reply, 'request'>): Next {
  const reply = { request: sessionOf(store, client).request, ...result };
  return [withSession(store, client, { reply }), [send(client, 'Result', reply)]];
}

function updated(store: Store, txn: Transaction): Store {
  return { ...store, open: store.open.map((one) => (one.id === txn.id ? txn : one)) };
}

function closed(store: Store, { client }: Transaction): Store {
  const isOthers = (one: { readonly client: ProcessId }) => one.client !== client;
  return { ...store, open: store.open.filter(isOthers), waiting: store.waiting.filter(isOthers) };
}
