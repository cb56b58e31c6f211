/** What a scenario can choose: the isolation level, the statements of transactions, and rules to leave out. */
import type { OptionsOf, OwnOperation, ProcessInput } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';
import { type Clauses, parseClauses } from './sql.ts';

export const BERENSON = 'Berenson et al. 1995';
export const ADYA = 'Adya 1999';
export const ESWARAN = 'Eswaran, Gray, Lorie, Traiger 1976';
export const DEADLOCKS = 'Bernstein, Hadzilacos, Goodman 1987, §3.4';

/** The levels that are compared side by side. */
export const LEVELS = ['read-committed', 'snapshot', 'two-phase-locking', 'optimistic', 'serializable'] as const;
const CHOICES = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot',
  'two-phase-locking',
  'optimistic',
  'serializable',
] as const;
export type Level = (typeof CHOICES)[number];

export const LEVEL_TITLES: Readonly<Record<Level, string>> = {
  'read-uncommitted': 'read uncommitted',
  'read-committed': 'read committed',
  'repeatable-read': 'repeatable read',
  snapshot: 'snapshot isolation',
  'two-phase-locking': 'two-phase locking',
  optimistic: 'optimistic',
  serializable: 'serializable snapshot',
};

export function readsSnapshot(level: Level): boolean {
  return level === 'snapshot' || level === 'repeatable-read' || level === 'serializable';
}

export function levelsBut(level: Level): readonly Level[] {
  return CHOICES.filter((one) => one !== level);
}

export const options = defineOptions({
  level: {
    title: 'Isolation level',
    hint: 'How the database keeps transactions apart. Read uncommitted allows dirty reads, as in MySQL. Repeatable read is PostgreSQL’s name for snapshot. The last three are serializable: by locks, by validating reads at commit, or by snapshots with a check at commit, as in PostgreSQL.',
    fallback: 'snapshot',
    choices: CHOICES,
  },
  numbering: {
    title: 'Transaction numbers',
    hint: 'By start, the first transaction to begin is T1. By client, C1 runs T1 and C2 runs T2, whichever begins first.',
    fallback: 'by-start',
    choices: ['by-start', 'by-client'],
  },
  deadlockTimeout: {
    title: 'Deadlock timeout',
    hint: 'How long after a transaction begins to wait for a lock the database looks for a deadlock, at the latest.',
    fallback: 100 * MS,
    needs: { option: 'level', values: levelsBut('optimistic') },
  },
  ...CLIENT_OPTIONS,
});

function checkClauses(clauses: Clauses): string | undefined {
  const parsed = parseClauses(clauses);
  return parsed.ok ? undefined : parsed.error;
}

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'require',
    takes: { key: 'text', is: 'text' },
    example: 'require key=x is=1',
    hint: 'Reads the key, and aborts the transaction unless it has this value.',
  },
  {
    op: 'add',
    takes: { key: 'text', amount: 'integer' },
    example: 'add key=x amount=1',
    hint: 'Writes the number that the transaction last read or wrote there, plus the amount. Without such a number it reads and writes in one step, as SET x = x + 1 does in SQL. A missing key counts as 0.',
  },
  {
    op: 'select',
    takes: { where: 'text' },
    optional: ['where'],
    check: checkClauses,
    example: 'select where="value > 10"',
    hint: 'Reads the rows that match a condition on key or value. Without where it reads all rows.',
  },
  {
    op: 'insert',
    takes: { key: 'text', value: 'text' },
    example: 'insert key=z value=30',
    hint: 'Adds a row, and aborts the transaction if the key exists.',
  },
  {
    op: 'update',
    takes: { set: 'text', where: 'text' },
    optional: ['where'],
    check: checkClauses,
    example: 'update set="x = x + 1"',
    hint: 'Reads and writes in one step, as UPDATE does in SQL, whatever the transaction read before. With set="value + 1" it changes all rows, or those that match where.',
  },
  {
    op: 'delete',
    takes: { where: 'text' },
    optional: ['where'],
    check: checkClauses,
    example: 'delete where="key = x"',
    hint: 'Deletes the rows that match the condition. Without where it deletes all rows.',
  },
  {
    op: 'begin',
    takes: {},
    example: 'begin',
    hint: 'Starts a transaction, and may be left out. The snapshot is taken at the first read or write, as in PostgreSQL.',
  },
  {
    op: 'commit',
    takes: {},
    example: 'commit',
    hint: 'Ends the transaction and makes its writes visible. It fails if the transaction was aborted, as every statement since the abort did.',
  },
  { op: 'abort', takes: {}, example: 'abort', hint: 'Ends the transaction and discards its writes.' },
  { op: 'rollback', takes: {}, example: 'rollback', hint: 'The same as abort.' },
];

export type IsolationInput = ProcessInput<OptionsOf<typeof options>>;
