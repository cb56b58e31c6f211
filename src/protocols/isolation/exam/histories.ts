/** Can four transactions commit with these reads? The order of their statements is not shown. */

import { type ExamAction, exam, type HeldRun, joined, listOf, numberOf, type ProcessId } from '../../toolkit.ts';
import { openOf, type Transaction, versionAt } from '../algorithm/state.ts';
import {
  type Cycle,
  cyclesOf,
  dependenciesOf,
  type Observed,
  whyAllowed,
  whyNotSerializable,
  whyNotSnapshot,
} from './dependencies.ts';
import { canGoOn, describeDatabase, startWith, storeIn, submit, tellStatement, transactionOf } from './sessions.ts';

interface HistoryState {
  readonly isSnapshot: boolean;
  readonly committed: readonly Observed[];
}

const PAIRS = [
  ['x', 'y'],
  ['x', 'z'],
  ['y', 'z'],
];
const WRITE_SETS = [[], ['x'], ['y'], ['z'], ...PAIRS];

export const histories = exam<HistoryState>({
  form: 'occur',
  id: 'occur-history',
  title: 'Can these transactions commit?',
  asks: 'Can each of these histories occur?',
  model: {
    start: (random) => startWith(random.chance(0.7) ? 'snapshot' : 'two-phase-locking', 'x=0 y=0 z=0', 4),
    situation: describeDatabase,
    note: 'Each table lists all transactions of one run. Each reads, then writes, then commits. They may run in any order, and may overlap.',
    actions: (run) =>
      run.scenario.clients
        .filter((client) => canGoOn(run, client))
        .flatMap((client) => {
          const open = openOf(storeIn(run), client);
          return open
            ? WRITE_SETS.map((keys) => finish(run, open, keys))
            : PAIRS.map((keys) => begin(run, client, keys));
        }),
    read(run) {
      const { level, committed } = storeIn(run);
      const all = committed
        .slice(0)
        .map(({ id, reads, writes }) => ({ id, reads, writes: writes.map(({ key }) => key) }));
      return { isSnapshot: level === 'snapshot', committed: all.sort((a, b) => a.id - b.id) };
    },
    show: ({ committed }) => [
      {
        columns: [{ title: 'reads' }, { title: 'writes' }],
        rows: committed.map(({ id, reads, writes }) => ({
          name: `T${id}`,
          cells: [
            reads.map(({ key, writer }) => `${key} = ${writer}`).join(', '),
            writes.map((key) => `${key} = ${id}`).join(', ') || 'nothing',
          ],
        })),
      },
    ],
    tell: tellStatement,
  },
  steps: [8, 8],
  interest,
  alter(state, random) {
    const { committed } = state;
    const reader = random.oneOf(committed);
    const { key } = random.oneOf(reader.reads);
    const writer = random.oneOf([
      0,
      ...committed.flatMap((one) => (one !== reader && one.writes.includes(key) ? one.id : [])),
    ]);
    const reads = reader.reads.map((one) => (one.key === key ? { key, writer } : one));
    return { ...state, committed: committed.map((one) => (one === reader ? { ...one, reads } : one)) };
  },
  violated: ({ isSnapshot, committed }) => (isSnapshot ? whyNotSnapshot(committed) : whyNotSerializable(committed)),
  explain: ({ committed }) => whyAllowed(committed),
});

/** Under locks they run one at a time, which gives every history that locks allow. */
function begin(run: HeldRun, by: ProcessId, keys: readonly string[]): ExamAction {
  const { level, open } = storeIn(run);
  return {
    id: `${by} read ${keys}`,
    by,
    weight: open.length < (level === 'snapshot' ? 2 : 1) ? 2 : 0,
    play() {
      for (const key of keys) submit(run, by, { op: 'read', key });
      return `${transactionOf(by)} begins, and reads ${listOf(keys)}.`;
    },
  };
}

function finish(run: HeldRun, { client: by, snapshot }: Transaction, keys: readonly string[]): ExamAction {
  const wouldAbort = keys.some((key) => versionAt(storeIn(run), key).commit > (snapshot ?? 0));
  return {
    id: `${by} write ${keys}`,
    by,
    weight: wouldAbort ? 0 : keys.length === 1 ? 1 : 0.25,
    play() {
      for (const key of keys) submit(run, by, { op: 'write', key, value: numberOf(by) });
      submit(run, by, { op: 'commit' });
      return joined([transactionOf(by), keys.length > 0 && `writes ${listOf(keys)}, and`, 'commits.']);
    },
  };
}

/** Under snapshots only a history without a serial order is in doubt. Those that a glance refutes are left out. */
function interest({ isSnapshot, committed }: HistoryState): number {
  const cycles = cyclesOf(committed);
  if (isSnapshot && cycles.length === 0) return 0;
  const isPlain = (cycle: Cycle) => cycle.every(({ kind }) => kind === 'sees') || (!isSnapshot && cycle.length === 2);
  const sees = dependenciesOf(committed).filter(({ kind }) => kind === 'sees').length;
  return sees < 2 || cycles.some(isPlain) ? 0 : 1 + (cycles[0]?.length ?? 0);
}
