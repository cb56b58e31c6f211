/** Changes of ABD that somebody might propose. */

import { restartAction } from '../../common/exam-actions.ts';
import { count, type ExamAction, type ExamChange, exam, type HeldRun, type ProcessId } from '../../toolkit.ts';
import { beginAction, isIdle, queryArrivals, writeArrivals } from './actions.ts';
import {
  historyTable,
  type RegisterState,
  readRegister,
  replicaTable,
  startWith,
  TAGS,
  tellRegister,
} from './register.ts';

type Proposal = Pick<ExamChange, 'says' | 'lines' | 'start'>;

function abd(replicas: number, R: number, W: number): string {
  return startWith(replicas, R, W, true, 3);
}

function skipsIfUnanimous(R: number, W: number): Proposal {
  return {
    start: abd(4, R, W),
    says: `A query waits for ${count(R, 'answer')}, and a write or write-back for ${count(W, 'acknowledgement')}. A read skips the write-back if all its answers agree.`,
    lines: 'rule writes-back "copies < answers"',
  };
}

function neverWritesBack(R: number, W: number): Proposal {
  return {
    start: abd(3, R, W),
    says: `A query waits for ${count(R, 'answer')}, and a write for ${count(W, 'acknowledgement')}. Reads never write back.`,
    lines: 'rule writes-back "false"',
  };
}

const unsafe: readonly ExamChange[] = [
  {
    ...skipsIfUnanimous(2, 3),
    why: 'Two equal answers are not a write quorum. The next read can ask the other two replicas.',
    brokenBy: ['write C1: S1 S2', 'store a: S1 S2', 'read C2: S1 S2', 'read C3: S3 S4'],
  },
  {
    ...neverWritesBack(1, 3),
    why: 'A write does not reach all replicas at once. Meanwhile one read can see it, and a later read can miss it.',
    brokenBy: ['write C1: S1', 'store a: S1', 'read C2: S1', 'read C3: S2'],
  },
  {
    start: abd(5, 3, 3),
    says: 'A read skips the write-back if a majority of its answers have the highest tag.',
    lines: 'rule writes-back "copies < 2"',
    why: 'A majority of three answers is only two of five replicas. The next read can ask the other three.',
    brokenBy: ['write C1: S1 S2 S3', 'store a: S1 S2', 'read C2: S1 S2 S3', 'read C3: S3 S4 S5'],
  },
  {
    says: 'A replica stores every value that arrives, with its tag. Only clients compare tags.',
    lines: 'rule replaces "true"',
    why: 'A late message of an old write can remove a finished write from a replica of its quorum.',
    brokenBy: [
      'write C1: S1 S2',
      'store a: S1 S2',
      'write C1: S1 S2',
      'store b: S2 S3',
      'store a: S3',
      'read C2: S1 S3',
    ],
  },
  {
    says: 'Of two values with the same version, a replica keeps the first, and acknowledges both. Readers still compare whole tags.',
    lines: 'rule replaces "version > myVersion"',
    why: 'A replica acknowledges the higher tag while it keeps the lower one. So reads disagree after both writes have finished.',
    brokenBy: [
      'write C1: S1 S2',
      'write C2: S1 S2',
      'store a: S1 S2',
      'store b: S2 S3',
      'read C3: S1 S2',
      'read C3: S2 S3',
      'write back 4: S2',
    ],
  },
  {
    says: 'Each writer numbers its own writes 1, 2, 3, whatever its query reports. The writer’s name keeps the tags unique.',
    lines: 'rule next-version "myVersion + 1"',
    why: 'A write can get a lower tag than a write that finished before it began. It is acknowledged, but no read returns it.',
    brokenBy: ['write C2: S1 S2', 'store a: S1 S2', 'write C1: S1 S2', 'store b: S1 S2', 'read C3: S1 S2'],
  },
  {
    says: 'Replicas keep their values in memory, and restart empty. At most one replica is down at a time.',
    lines: 'rule keeps-values "false"',
    why: 'Two quorums may share only one replica, and that replica can forget the write.',
    brokenBy: ['write C1: S1 S2', 'store a: S1 S2', 'restart S2', 'read C2: S2 S3'],
  },
];

const safe: readonly ExamChange[] = [
  {
    ...skipsIfUnanimous(3, 2),
    why: 'Every finished operation leaves its tag or a higher one on 2 replicas, and 3 + 2 > 4, so every later query sees it. Write quorums need not overlap each other: the tags order the writes.',
  },
  {
    ...neverWritesBack(3, 1),
    why: 'A value that was written or read is on some replica, whose tag never falls. Every later query asks all replicas, so it sees that tag or a higher one.',
  },
  {
    says: 'A replica acknowledges a write or write-back only if it replaces the replica’s value.',
    lines: 'rule acknowledges "isStored"',
    why: 'The missing acknowledgements could as well have been lost, and ABD is safe under any loss. But an operation may now wait for ever.',
  },
];

export const changes = exam<RegisterState>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['linearizable'],
  model: {
    start: () => abd(3, 2, 2),
    situation: ({ processes }) =>
      `Multi-writer ABD runs on ${processes.length} replicas, which start empty. Before the change, every quorum is a majority.`,
    note: `${TAGS} Answers come back at once, in the order of the replicas. An answer with a read’s result also counts as an acknowledgement of its write-back.`,
    arrows: { Read: 'dashed', Write: 'solid' },
    actions: (run) => [
      ...run.scenario.clients.flatMap((id) => clientActions(run, id)),
      ...run.scenario.processes.map((id) => restartAction(run, id)),
    ],
    read: readRegister,
    show: (state) => [replicaTable(state), ...(state.history.length > 0 ? [historyTable(state)] : [])],
    tell: tellRegister,
  },
  changes: [...unsafe, ...safe],
});

function clientActions(run: HeldRun, id: ProcessId): readonly ExamAction[] {
  const own = run.scenario.workload.filter((one) => one.client === id);
  return [
    ...(isIdle(run, id) ? [beginAction(run, id, 'write'), beginAction(run, id, 'read')] : queryArrivals(run, id)),
    ...own.flatMap((_, place) => writeArrivals(run, id, place + 1)),
  ];
}
