/** The database: one session for each client, a queue of statements that wait for locks, and the deadlock check. */
import type { Json, ProcessId, Result } from '../../toolkit.ts';
import { andThen, PersistentMap, PersistentVector, readTexts, reducer, startTimer } from '../../toolkit.ts';
import { abort, answer, execute, fail, type Next } from './execute.ts';
import { blockersOf, deadlocked } from './locks.ts';
import { type Request, type Statement, type StoreEvent, send, step } from './messages.ts';
import { DEADLOCKS, type IsolationInput } from './options.ts';
import { openOf, rule, type Store, sessionOf, type Transaction, type Version, withSession } from './state.ts';

export const database = reducer<Store, StoreEvent>({
  id: 'database',
  create: ({ options: { level, numbering, deadlockTimeout }, rules, clients }: IsolationInput) => ({
    level,
    numbering,
    clients,
    deadlockTimeout,
    rules,
    versions: PersistentMap.empty(),
    committed: PersistentVector.empty(),
    readAt: PersistentMap.empty(),
    begun: 0,
    open: [],
    waiting: [],
    isCheckDue: false,
    sessions: {},
  }),
  // Recovery rolls back every transaction that was open at the crash.
  start: (store) =>
    store.open.reduce<Next>((next, txn) => andThen(next, (now) => abort(now, txn, 'disconnected')), [store, []]),
  on: {
    Statement: (store, { from, payload }) => andThen(andThen(receive(store, from, payload), wake), scheduleCheck),
    deadlockCheck: (store) => breakDeadlocks({ ...store, isCheckDue: false }),
  },
});

/** `initial S1 x=10` as stable storage. */
export function initialData(values: Readonly<Record<string, Json>>): Result<Pick<Store, 'versions'>, string> {
  return readTexts(values, (entries) => ({
    versions: entries.reduce(
      (all, [key, value]) => all.set(key, PersistentVector.of([{ value, writer: 0, commit: 0 }])),
      PersistentMap.empty<PersistentVector<Version>>(),
    ),
  }));
}

function receive(store: Store, client: ProcessId, { request, connection, statement, gaveUp }: Request): Next {
  const session = sessionOf(store, client);
  if (request < session.request) return [store, []];
  if (request === session.request && session.reply !== null) return [store, [send(client, 'Result', session.reply)]];
  const isWaiting = store.waiting.some((one) => one.client === client);
  if (request === session.request && isWaiting) return [store, []];
  // A transaction that lacks a statement must not commit: its client gave up on one, or crashed in between.
  const isInterrupted = (gaveUp === true || connection !== session.connection) && openOf(store, client) !== undefined;
  const isBroken = request > session.request + 1 || isWaiting || isInterrupted;
  const current = withSession(store, client, { request, connection, reply: null });
  const checked: Next =
    isBroken && session.failure === null ? inTransaction(current, client, disconnect) : [current, []];
  const done = andThen(checked, (next) => run(next, client, statement));
  const isEnd = statement.op === 'commit' || statement.op === 'abort';
  return isEnd ? [withSession(done[0], client, { failure: null }), done[1]] : done;
}

function disconnect(store: Store, txn: Transaction): Next {
  return abort(store, txn, 'disconnected');
}

function run(store: Store, client: ProcessId, statement: Statement, since = store.committed.length): Next {
  const { failure } = sessionOf(store, client);
  if (failure !== null && statement.op !== 'begin') return answer(store, client, { ...failure, status: 'aborted' });
  return inTransaction(withSession(store, client, { failure: null }), client, (next, txn) =>
    execute(next, txn, statement, since),
  );
}

/** Begins a transaction if the client has none. */
function inTransaction(store: Store, client: ProcessId, act: (store: Store, txn: Transaction) => Next): Next {
  const known = openOf(store, client);
  if (known !== undefined) return act(store, known);
  const earlier = sessionOf(store, client).begun;
  const { numbering, clients } = store;
  const id = 1 + (numbering === 'by-start' ? store.begun : clients.indexOf(client) + earlier * clients.length);
  const txn = { id, client, snapshot: null, reads: [], scans: [], writes: [] };
  const begun = withSession({ ...store, begun: store.begun + 1, open: [...store.open, txn] }, client, {
    begun: earlier + 1,
  });
  return andThen([begun, [step('begin', { txn: txn.id, client })]], (next) => act(next, txn));
}

/** Runs the waiting statements whose locks have become free, in the order of their arrival. */
function wake(store: Store): Next {
  const waiter = store.waiting.find((one) => blockersOf(store, one).length === 0);
  if (waiter === undefined) return [store, []];
  const waiting = store.waiting.filter((one) => one !== waiter);
  return andThen(run({ ...store, waiting }, waiter.client, waiter.statement, waiter.since), wake);
}

export const detectsDeadlocks = rule('detects-deadlocks', {
  says: 'The database looks for a cycle of waits, a deadlock, and aborts the transaction in it that began last.',
  source: DEADLOCKS,
  is: 'true',
});

function scheduleCheck(store: Store): Next {
  if (store.waiting.length === 0 || store.isCheckDue || !detectsDeadlocks(store)) return [store, []];
  return [{ ...store, isCheckDue: true }, [startTimer('deadlockCheck', store.deadlockTimeout)]];
}

function breakDeadlocks(store: Store): Next {
  const victim = deadlocked(store).at(-1);
  if (victim === undefined || !detectsDeadlocks(store)) return [store, []];
  return andThen(andThen(fail(store, victim, 'deadlock'), wake), breakDeadlocks);
}
