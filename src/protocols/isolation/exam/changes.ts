/** Changes of locking and validation that somebody might propose. */

import { type ExamAction, type ExamChange, exam, type HeldRun, numberOf, type ProcessId } from '../../toolkit.ts';
import { openOf, type Store } from '../algorithm/state.ts';
import {
  type Command,
  canGoOn,
  dataTable,
  describeDatabase,
  startWith,
  statusOf,
  storeIn,
  submit,
  tellStatement,
  transactionOf,
} from './sessions.ts';

const DATA = 'x=0 y=0';
const SNAPSHOTS = startWith('serializable', DATA);
const NO_WRITE_CHECK = 'rule write-conflict "false"';
const VALIDATES = 'rule dangerous-structure "missed"';
const WRITE_SKEW = ['T1 reads x', 'T2 reads y', 'T1 writes y', 'T2 writes x', 'T1 commits', 'T2 commits'];

const unsafe: readonly ExamChange[] = [
  {
    says: 'A scan locks each row that it returns, and no longer the table. It still waits for uncommitted writes.',
    lines: 'rule locks-predicates "false"',
    why: 'A row that does not exist yet has no lock, so a second scan can find a phantom.',
    brokenBy: ['T1 scans', 'T2 writes z', 'T2 commits', 'T1 scans', 'T1 commits'],
  },
  {
    start: SNAPSHOTS,
    says: 'Reads are no longer tracked. Of two concurrent writers of a key, one is still aborted.',
    lines: 'rule dangerous-structure "false"',
    why: 'This is plain snapshot isolation, which allows write skew. Two transactions that write different keys can each miss the other’s write.',
    brokenBy: WRITE_SKEW,
  },
  {
    start: SNAPSHOTS,
    says: 'The check at commit aborts T exactly if T has missed a committed write, and a committed transaction has missed a write of T. Write-write conflicts abort as before.',
    lines: 'rule dangerous-structure "missed and wasMissed"',
    why: 'This is the read-only anomaly. T1 misses the write of T2, and commits while T3 is still open. T3 only reads, so it passes too, although it sees T2 without T1.',
    brokenBy: ['T1 reads y', 'T2 writes y', 'T2 commits', 'T3 scans', 'T1 writes x', 'T1 commits', 'T3 commits'],
  },
  {
    start: SNAPSHOTS,
    says: 'Two concurrent writers of a key may both commit. Two read-write conflicts in a row still abort a transaction.',
    lines: NO_WRITE_CHECK,
    why: 'With a blind write, a cycle needs only one read-write conflict: T1 misses the write of T2, and then overwrites it.',
    brokenBy: ['T1 reads x', 'T2 writes x', 'T2 commits', 'T1 writes x', 'T1 commits'],
  },
];

const safe: readonly ExamChange[] = [
  {
    start: SNAPSHOTS,
    says: 'Two concurrent writers of a key may both commit. A commit fails exactly if what it read or scanned has changed since its snapshot.',
    lines: `${NO_WRITE_CHECK}\n${VALIDATES}`,
    why: 'All that a transaction has read is still current at its commit, where its writes take effect. So the order of the commits is a serial order.',
  },
  {
    says: 'The database no longer looks for cycles in the waits-for graph, and never aborts a transaction.',
    lines: 'rule detects-deadlocks "false"',
    why: 'The locks alone order all conflicts as the commits are ordered. Deadlocked transactions wait for ever, but they commit nothing.',
  },
];

export const changes = exam<Store>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['serializable'],
  model: {
    start: () => startWith('two-phase-locking', DATA),
    situation: describeDatabase,
    note: 'The table has the rows x and y. A write can also insert a third row, z. A scan reads all rows. A transaction begins with its first statement, and writes its own number. A write waits for an open writer of its key.',
    actions: (run) =>
      run.scenario.clients.filter((client) => canGoOn(run, client)).flatMap((client) => actionsOf(run, client)),
    read: storeIn,
    show: (store) => [
      {
        columns: [{ title: 'status' }],
        rows: store.clients.map((client) => ({ name: transactionOf(client), cells: [statusOf(store, client)] })),
      },
      dataTable(store),
    ],
    tell: tellStatement,
  },
  changes: [...unsafe, ...safe],
});

function actionsOf(run: HeldRun, by: ProcessId): readonly ExamAction[] {
  const action = (words: string, command: Command): ExamAction => {
    const title = `${transactionOf(by)} ${words}`;
    return {
      id: title,
      title,
      by,
      play() {
        submit(run, by, command);
        return `${title}.`;
      },
    };
  };
  return [
    ...['x', 'y'].map((key) => action(`reads ${key}`, { op: 'read', key })),
    action('scans', { op: 'select' }),
    ...['x', 'y', 'z'].map((key) => action(`writes ${key}`, { op: 'write', key, value: numberOf(by) })),
    ...(openOf(storeIn(run), by) ? [action('commits', { op: 'commit' })] : []),
  ];
}
