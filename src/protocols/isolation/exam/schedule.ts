/** A random interleaving of three transactions. Each reads into variables, writes what it has computed, and commits. */

import type { ExamAction, ExamModel, HeldRun, ProcessId, Range, TakenStep } from '../../toolkit.ts';
import { numberOf } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import type { Store } from '../algorithm/state.ts';
import {
  describeDatabase,
  initialOf,
  lastRead,
  operationsOf,
  statusOf,
  storeIn,
  submit,
  tellStatement,
  transactionOf,
} from './sessions.ts';

export interface ScheduleState {
  readonly store: Store;
  /** `value` is undefined until the read succeeds. */
  readonly variables: readonly { readonly name: string; readonly value: number | undefined }[];
  /** Steps count from 1. */
  readonly waits: readonly { readonly client: ProcessId; readonly step: number }[];
  /** Whether one release of locks has woken two transactions. Their order would be a matter of convention. */
  readonly wokeTwo: boolean;
}

/** Before the commit. */
const STATEMENTS = 3;
const VARIABLES = 'abcdefghi';
export const WHOLE_SCHEDULE: Range = [12, 12];

export const schedule: Omit<ExamModel<ScheduleState>, 'start' | 'show'> = {
  situation: describeDatabase,
  actions: (run, taken) => run.scenario.clients.flatMap((client) => actionsOf(run, taken, client)),
  read(run, taken) {
    const { trace } = run;
    const accesses = [...stepsIn('read', trace), ...stepsIn('write', trace)];
    return {
      store: storeIn(run),
      variables: readSteps(taken).map((step, place) => {
        const read = operationsOf(run, step.by)[taken.filter(({ by }) => by === step.by).indexOf(step)];
        return { name: VARIABLES.charAt(place), value: read?.status === 'ok' ? Number(read.result) : undefined };
      }),
      waits: stepsIn('wait', trace).map(({ at, detail }) => ({
        client: detail.client,
        step: taken.findIndex((one) => at <= one.at) + 1,
      })),
      wokeTwo: new Set(accesses.map(({ at }) => at)).size < accesses.length,
    };
  },
  tell: tellStatement,
  tellIdle: ({ by }) =>
    `${transactionOf(by)} still waits for a lock, so this statement is queued. ${transactionOf(by)} keeps the locks that it holds.`,
};

/** An action's id is its client and its statement: `C1 read x`. */
function statementsOf(steps: readonly Pick<TakenStep, 'action'>[], client: ProcessId): readonly string[] {
  return steps.flatMap(({ action }) => (action.startsWith(client) ? action.slice(client.length + 1) : []));
}

function readSteps(taken: readonly TakenStep[]): readonly TakenStep[] {
  return taken.filter(({ action }) => action.includes('read'));
}

function actionsOf(run: HeldRun, taken: readonly TakenStep[], by: ProcessId): readonly ExamAction[] {
  const done = statementsOf(taken, by);
  const begun = new Set(taken.map((one) => one.by)).size;
  if (done.length > STATEMENTS || numberOf(by) > begun + 1) return [];
  const action = (statement: string, text: string, weight: number): ExamAction => ({
    id: `${by} ${statement}`,
    by,
    weight: statusOf(storeIn(run), by) === 'waiting' ? weight / 8 : weight,
    play() {
      catchUp(run, [...taken, { action: `${by} ${statement}` }]);
      return `${transactionOf(by)}: ${text}`;
    },
  });
  if (done.length === STATEMENTS) return [action('commit', 'commit', 4)];
  const reads = readSteps(taken);
  const source = VARIABLES.charAt(reads.findLastIndex((one) => one.by === by));
  const mustWrite = done.length === STATEMENTS - 1 && !done.some((one) => one.startsWith('write'));
  return Object.keys(initialOf(run.scenario)).flatMap((key) => {
    const mayWrite = done.length > 0 && !done.includes(`write ${key}`) && !isContested(run, taken, key);
    // Optimistic schemes differ in whether a second read gets a private copy of the first.
    const isRepeat =
      storeIn(run).level === 'snapshot' ? taken.at(-1)?.action === `${by} read ${key}` : done.includes(`read ${key}`);
    const readWeight = mustWrite || done.includes(`read ${key}`) ? 0.2 : 1;
    return [
      action(`read ${key}`, `${VARIABLES.charAt(reads.length)} = read(${key})`, isRepeat ? 0 : readWeight),
      action(`write ${key}`, `write(${key}, ${source} + ${numberOf(by)})`, mayWrite ? done.length / 2 : 0),
    ];
  });
}

/** Without two open writers of a key, "first committer wins" and "first updater wins" abort the same transactions. */
function isContested(run: HeldRun, taken: readonly TakenStep[], key: string): boolean {
  const { level, clients } = storeIn(run);
  const all = clients.map((client) => statementsOf(taken, client));
  return level === 'snapshot' && all.some((done) => done.includes(`write ${key}`) && !done.includes('commit'));
}

/** Submits each statement that is not queued behind a waiting one. */
function catchUp(run: HeldRun, steps: readonly Pick<TakenStep, 'action'>[]): void {
  for (const client of run.scenario.clients) {
    const [op, key = ''] = statementsOf(steps, client)[operationsOf(run, client).length]?.split(' ') ?? [];
    if (op === undefined || statusOf(storeIn(run), client) === 'waiting') continue;
    if (op === 'write') submit(run, client, { op, key, value: lastRead(run, client) + numberOf(client) });
    else submit(run, client, op === 'read' ? { op, key } : { op: 'commit' });
    catchUp(run, steps);
  }
}
