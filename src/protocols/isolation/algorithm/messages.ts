/** What clients and the database say to each other, and the steps that the database records. */
import { abridged, type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** A statement on every row that matches `where`, or on all rows without it. */
export type Query = { readonly op: 'select' | 'update' | 'delete'; readonly where?: string; readonly set?: string };

export type Statement = { readonly op: 'begin' } | { readonly op: 'commit' } | { readonly op: 'abort' } | DataStatement;

export type DataStatement =
  | Query
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'require' | 'write' | 'insert'; readonly key: string; readonly value: string }
  | { readonly op: 'add'; readonly key: string; readonly amount: number };

/** Why a transaction was aborted, in the words of its card. */
export const REASONS = {
  requested: 'rolled back',
  'not-met': 'condition not met',
  'not-a-number': 'not a whole number',
  'duplicate-key': 'duplicate key',
  'write-conflict': 'write conflict',
  'stale-read': 'its read is outdated',
  'serialization-failure': 'serialization failure',
  deadlock: 'deadlock',
  disconnected: 'connection lost',
} as const;
export type Reason = keyof typeof REASONS;

/** A client numbers its requests for good, and has a new `connection` after each restart. */
export type Request = {
  readonly request: number;
  readonly connection: number;
  readonly statement: Statement;
  /** The client gave up on its previous request. */
  readonly gaveUp?: true;
};

export type Reply = {
  readonly request: number;
  readonly txn: number;
  readonly status: 'open' | 'committed' | 'aborted';
  /** What the statement read or wrote. */
  readonly item?: Item;
  /** The same for a query. */
  readonly rows?: readonly Item[];
  readonly reason?: Reason;
};

export type Item = { readonly key: string; readonly value: string | null };

export function itemText({ key, value }: Item): string {
  return `${short(key)}=${value === null ? '∅' : short(value)}`;
}

/** Keys and values are the user's, and may be long. */
export function short(text: string): string {
  return abridged(text, 16);
}

function rowsText(rows: readonly Item[]): string {
  return rows.length > 3 ? `${rows.length} rows` : rows.map(itemText).join(', ') || 'no rows';
}

export function whereText({ where = 'all rows' }: Query): string {
  return where;
}

export function statementText(statement: Statement): string {
  if (statement.op === 'begin' || statement.op === 'commit' || statement.op === 'abort') return statement.op;
  if (!('key' in statement)) return `${statement.op} ${abridged(statement.set ?? whereText(statement), 24)}`;
  const key = short(statement.key);
  if (statement.op === 'read') return `read ${key}`;
  if (statement.op === 'add') return `add ${statement.amount} to ${key}`;
  return statement.op !== 'require' ? `${statement.op} ${itemText(statement)}` : `is ${key} ${short(statement.value)}?`;
}

export const messages = {
  Statement: message<Request>({ tone: 'seeking', caption: ({ statement }) => statementText(statement) }),
  Result: message<Reply>({
    reply: true,
    tone: 'following',
    caption: ({ status, item, rows }) =>
      rows !== undefined ? rowsText(rows) : item !== undefined ? itemText(item) : status === 'open' ? 'begun' : status,
  }),
};

type Whose = { readonly txn: number; readonly client: ProcessId };

export const steps = {
  begin: (_: ProcessId, { txn, client }: Whose) => `${client} begins transaction T${txn}`,
  /** `writer` is 0 for the initial value. It is `dirty` if another transaction wrote it and has not committed. */
  read: (_: ProcessId, read: Whose & Item & { readonly writer: number; readonly dirty: boolean }) =>
    `${read.client} reads ${itemText(read)}`,
  search: (_: ProcessId, search: Whose & { readonly where: string; readonly rows: readonly Item[] }) =>
    `${search.client} searches for ${abridged(search.where, 40)} and finds ${rowsText(search.rows)}`,
  write: (_: ProcessId, write: Whose & Item) =>
    write.value === null ? `${write.client} deletes ${short(write.key)}` : `${write.client} writes ${itemText(write)}`,
  wait: (_: ProcessId, wait: Whose & { readonly key: string; readonly holders: readonly ProcessId[] }) =>
    `${wait.client} waits for the lock on ${short(wait.key)}, held by ${listOf(wait.holders)}`,
  decide: (_: ProcessId, end: Whose & { readonly outcome: 'commit' | 'abort'; readonly reason?: Reason }) =>
    `T${end.txn} of ${end.client} ${end.reason === undefined ? 'commits' : `aborts: ${REASONS[end.reason]}`}`,
};

export type StoreEvent = EventsOf<typeof messages> | { readonly type: 'deadlockCheck' };
export const { send, step, lastStep, messageOf, stepAt, stepOf, stepsIn, payloadAt } = vocabularyOf(messages, steps);
