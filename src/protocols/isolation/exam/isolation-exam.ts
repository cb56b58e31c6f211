/** The exam questions of isolation levels. */

import { choicesOf, type ExamKind, exam, joined, type StateTable } from '../../toolkit.ts';
import { hasStaleReads } from '../algorithm/commit.ts';
import { isWriteConflict } from '../algorithm/execute.ts';
import { keepsReadLocks } from '../algorithm/locks.ts';
import { hidesWrites } from '../algorithm/plan.ts';
import { changes } from './changes.ts';
import { histories } from './histories.ts';
import { outcomes } from './outcomes.ts';
import { type ScheduleState, schedule, WHOLE_SCHEDULE } from './schedule.ts';
import { dataTable, startWith, statusOf, transactionOf } from './sessions.ts';

const FINAL_VALUES = 'Only the writes of committed transactions count, in the order of their commits.';

const NEVER = 'never';
const ENDS = { '1': 'first', '2': 'second', '3': 'third', [NEVER]: NEVER };

const versions = exam<ScheduleState>({
  form: 'paper',
  id: 'paper-reads',
  title: 'Fill in the reads and the commits',
  asks: 'What does each read return? Which transactions commit, and what are the final values?',
  model: {
    ...schedule,
    start: (random) => startWith(random.oneOf(['snapshot', 'snapshot', 'optimistic']), 'x=10 y=20'),
    note: 'A transaction begins with its first statement. An aborted one is not tried again.',
    show: ({ store, variables }) => [
      {
        columns: [{ title: 'value', takes: 'number' }],
        rows: variables.map(({ name, value }) => ({ name, cells: [value] })),
      },
      {
        columns: [{ title: 'committed', takes: choicesOf(['yes', 'no']) }],
        rows: store.clients.map((client) => ({
          name: transactionOf(client),
          cells: [statusOf(store, client) === 'committed' ? 'yes' : 'no'],
        })),
      },
      dataTable(store),
    ],
  },
  steps: WHOLE_SCHEDULE,
  rules: [hidesWrites, isWriteConflict, hasStaleReads],
  columnRules: {
    value:
      'A read sees its transaction’s own writes, and never another’s uncommitted ones. With a snapshot, it sees only commits from before its transaction began.',
    committed:
      'Snapshot isolation aborts a transaction if a concurrent one has committed a key that it writes. Optimistic validation does so if a value that it read has been overwritten.',
    'committed value': FINAL_VALUES,
  },
  interest({ store, variables }) {
    const values = new Set(variables.map(({ value }) => value));
    const commits = store.committed.slice(0);
    // Textbooks differ in whether a transaction that will be aborted still gets to read.
    if (values.has(undefined) || values.size < 3 || variables.length > 7 || commits.length < 2) return 0;
    const surprises =
      store.clients.length - commits.length + commits.filter(({ overwrittenBy }) => overwrittenBy !== null).length;
    const seesOther = commits.some(({ reads }) => reads.some(({ writer }) => writer > 0));
    return surprises * (values.size + 3 * Number(seesOther));
  },
  explain: explainVersions,
});

const locks = exam<ScheduleState>({
  form: 'paper',
  id: 'paper-locks',
  title: 'Who waits, and who commits?',
  asks: 'At which step does each transaction first wait? In which order do they commit, and what are the final values?',
  model: {
    ...schedule,
    start: () => startWith('two-phase-locking', 'x=10 y=20 z=30'),
    note: 'Only held locks block, and the longest waiter goes first. Statements queue behind their transaction’s waiting one. In a deadlock, the transaction on a cycle that began last is aborted at once, for good.',
    show: (state) => [waitTable(state), dataTable(state.store)],
  },
  steps: WHOLE_SCHEDULE,
  rules: [keepsReadLocks],
  columnRules: {
    'first waits at':
      'A read waits for another transaction’s write lock. A write waits for any lock of another transaction.',
    commits: 'A transaction keeps all its locks until it ends, and cannot commit while it waits for one.',
    'committed value': FINAL_VALUES,
  },
  interest: ({ store, waits, wokeTwo }) =>
    wokeTwo || waits.length < 2 || store.committed.length < 2 ? 0 : Math.min(waits.length, 3) + store.committed.length,
});

function explainVersions({ store }: ScheduleState): string {
  if (store.level === 'optimistic')
    return 'There is no snapshot: a read sees the latest commit, or its transaction’s own write. Only a stale read aborts.';
  const commits = store.committed.slice(0);
  const [stale] = commits.flatMap(({ id, reads }, place) =>
    reads.flatMap(({ key, writer }) => {
      const last = commits.slice(0, place).findLast(({ writes }) => writes.some((one) => one.key === key));
      return last && writer !== last.id && writer !== id
        ? `So T${id} commits, although it has missed T${last.id}’s write of ${key}.`
        : [];
    }),
  );
  return joined([
    'A transaction sees the commits before its first statement, and its own writes. Only a write-write conflict aborts.',
    stale,
  ]);
}

function waitTable({ store, waits }: ScheduleState): StateTable {
  const steps = Array.from({ length: WHOLE_SCHEDULE[1] }, (_, place) => String(place + 1));
  return {
    columns: [
      { title: 'first waits at', takes: choicesOf([...steps, NEVER]) },
      { title: 'commits', takes: ENDS },
    ],
    rows: store.clients.map((client) => ({
      name: transactionOf(client),
      cells: [
        String(waits.find((one) => one.client === client)?.step ?? NEVER),
        String(store.committed.slice(0).find((one) => one.client === client)?.commit ?? NEVER),
      ],
    })),
  };
}

export const kinds: readonly ExamKind[] = [versions, locks, histories, outcomes, changes];
