/** The database has the true values. It logs a delete with each write, and sends it later (Nishtala et al. 2013, §4.1). */
import type { Effect, Json, Reaction, Result } from '../../toolkit.ts';
import { cancelTimer, PersistentMap, readTexts, reducer, startTimer } from '../../toolkit.ts';
import { CACHE } from './cast.ts';
import { type CacheEvent, type Of, send, step, type Value } from './messages.ts';
import type { CacheInput } from './options.ts';

export interface Database extends Pick<CacheInput, 'options'> {
  readonly rows: PersistentMap<Value>;
  readonly commits: number;
  /** Deletes that the cache has not confirmed: for each key, the number of its latest commit. */
  readonly pendingDeletes: PersistentMap<number>;
  /** For each client, so that a repeated write commits only once. */
  readonly lastRequest: PersistentMap<number>;
  /** Counted since the last start, for the figure. */
  readonly queries: number;
}

export const database = reducer<Database, CacheEvent | { readonly type: 'sendDeletes' }>({
  id: 'database',
  create: ({ options }: CacheInput) => ({
    options,
    rows: PersistentMap.empty(),
    commits: 0,
    pendingDeletes: PersistentMap.empty(),
    lastRequest: PersistentMap.empty(),
    queries: 0,
  }),
  start: (state) => [state, scheduleDeletes(state)],
  on: { Query: handleQuery, Update: handleUpdate, Ack: handleAck, sendDeletes },
});

export function rowOf(state: Database | undefined, key: string): Value {
  return state?.rows.get(key) ?? null;
}

/** Reads `initial D1 price=10`. */
export function initialRows(values: Readonly<Record<string, Json>>): Result<Pick<Database, 'rows'>, string> {
  return readTexts(values, (entries) => ({
    rows: entries.reduce((rows, [key, value]) => rows.set(key, value), PersistentMap.empty<Value>()),
  }));
}

function handleQuery(state: Database, { from, payload }: Of<'Query'>): Reaction<Database> {
  const { key } = payload;
  return [
    { ...state, queries: state.queries + 1 },
    [step('query', { key, by: from }), send(from, 'Row', { ...payload, value: rowOf(state, key) })],
  ];
}

function handleUpdate(state: Database, { from, payload }: Of<'Update'>): Reaction<Database> {
  const { key, value, request } = payload;
  const reply = send(from, 'Committed', { key, request });
  const last = state.lastRequest.get(from) ?? 0;
  if (request <= last) return [state, request === last ? [reply] : []];
  const commits = state.commits + 1;
  const next: Database = {
    ...state,
    commits,
    rows: state.rows.set(key, value),
    lastRequest: state.lastRequest.set(from, request),
    pendingDeletes: state.options.databaseDeletes ? state.pendingDeletes.set(key, commits) : state.pendingDeletes,
  };
  const timer = state.pendingDeletes.size === 0 ? scheduleDeletes(next) : [];
  return [next, [step('commit', { ...payload, by: from, old: rowOf(state, key) }), reply, ...timer]];
}

function scheduleDeletes({ pendingDeletes, options }: Database): readonly Effect[] {
  return pendingDeletes.size > 0 ? [startTimer('sendDeletes', options.deleteInterval)] : [];
}

function sendDeletes(state: Database): Reaction<Database> {
  const deletes = state.pendingDeletes.entries().map(([key, request]) => send(CACHE, 'Delete', { key, request }));
  return [state, [...deletes, ...scheduleDeletes(state)]];
}

function handleAck(state: Database, { payload: { key, request } }: Of<'Ack'>): Reaction<Database> {
  if (state.pendingDeletes.get(key) !== request) return [state, []];
  const pendingDeletes = state.pendingDeletes.delete(key);
  return [{ ...state, pendingDeletes }, pendingDeletes.size === 0 ? [cancelTimer('sendDeletes')] : []];
}
