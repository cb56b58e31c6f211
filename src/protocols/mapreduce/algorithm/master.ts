/** The master gives tasks to idle workers, and repeats the tasks of those that fail (Dean and Ghemawat 2004, §3). */
import { andThen, chart, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import {
  type Assignment,
  type Execution,
  executionOf,
  isMap,
  isSame,
  type JobEvent,
  type Of,
  send,
  step,
  type Task,
  tasksOf,
} from './messages.ts';
import { isWorker, type JobInput, MISSED_PINGS, PAPER, type Settings } from './options.ts';
import { splitsOf } from './word-count.ts';

interface WorkerRecord {
  readonly id: ProcessId;
  readonly latest: Assignment | null;
  readonly status: 'idle' | 'busy' | 'failed';
  /** Pings since its last answer. */
  readonly silence: number;
  /** Pings since its latest assignment. */
  readonly age: number;
}

/** §3.2: a task is completed, in progress on a worker, or else idle. */
export interface Master extends Settings {
  readonly tasks: readonly Task[];
  readonly started: readonly Task[];
  readonly completed: readonly Execution[];
  readonly workers: readonly WorkerRecord[];
  readonly assignments: number;
  /** Only this survives a crash. */
  readonly job: 'new' | 'begun' | 'done';
}

function create({ processes, options, rules }: JobInput): Master {
  const tasks = [...tasksOf('map', splitsOf(options.input).length), ...tasksOf('reduce', options.reduces)];
  const workers = processes
    .filter(isWorker)
    .map((id): WorkerRecord => ({ id, latest: null, status: 'idle', silence: 0, age: 0 }));
  return { options, rules, tasks, started: [], completed: [], workers, assignments: 0, job: 'new' };
}

const rule = rulesOver(({ rules }: Master) => rules, {
  waited: ['time', 'how long the task has been running, counted in pings'],
  usual: ['time', 'the usual time for a task', ({ options }) => options.taskTime],
  missed: ['number', 'the pings that the worker has missed in a row'],
});

export function isCompleted({ completed }: Master, task: Task): boolean {
  return completed.some((one) => one.task === task);
}

export function runnersOf({ workers }: Master, task: Task): readonly WorkerRecord[] {
  return workers.filter(({ status, latest }) => status === 'busy' && latest?.task === task);
}

/** The unfinished maps, or once there are none, the unfinished reduces. */
export function dueTasks(state: Master): readonly Task[] {
  const open = state.tasks.filter((task) => !isCompleted(state, task));
  return open.some(isMap) ? open.filter(isMap) : open;
}

function isIdle(state: Master, task: Task): boolean {
  return !isCompleted(state, task) && runnersOf(state, task).length === 0;
}

function isJobDone(state: Master): boolean {
  return state.tasks.every((task) => isMap(task) || isCompleted(state, task));
}

function completedMaps({ completed }: Master): readonly Execution[] {
  return completed.filter(({ task }) => isMap(task));
}

function runningOn({ workers }: Master, worker: ProcessId): Assignment | null {
  return workers.find(({ id, status }) => id === worker && status === 'busy')?.latest ?? null;
}

function withWorker(state: Master, id: ProcessId, change: Partial<WorkerRecord>): Master {
  return { ...state, workers: state.workers.map((one) => (one.id === id ? { ...one, ...change } : one)) };
}

/** §3.1, step 2. Idle workers take turns. */
function schedule(state: Master): Reaction<Master> {
  const [free] = state.workers
    .filter(({ status }) => status === 'idle')
    .sort((a, b) => (a.latest?.number ?? 0) - (b.latest?.number ?? 0));
  const due = dueTasks(state);
  const task = due.find((one) => isIdle(state, one)) ?? due.find((one) => needsBackup(state, one));
  if (free === undefined || task === undefined || isJobDone(state)) return [state, []];
  const reason = !state.started.includes(task) ? 'first' : isIdle(state, task) ? 'again' : 'backup';
  const assignment: Assignment = { task, worker: free.id, number: state.assignments + 1, reason };
  const next: Master = {
    ...withWorker(state, free.id, { latest: assignment, status: 'busy', age: 0 }),
    started: reason === 'first' ? [...state.started, task] : state.started,
    assignments: assignment.number,
  };
  return andThen([next, [send(free.id, 'Assign', { assignment, maps: completedMaps(state) })]], schedule);
}

export const isLate = rule('is-late', {
  says: 'With backup tasks, a worker that has nothing else to do runs a second copy of a late task.',
  source: `${PAPER}, §3.6; the threshold is ours`,
  facts: ['waited', 'usual'],
  is: 'waited >= 2 * usual',
});

function needsBackup(state: Master, task: Task): boolean {
  const { backupTasks, pingInterval } = state.options;
  const [only, ...others] = runnersOf(state, task);
  if (!backupTasks || only === undefined || others.length > 0) return false;
  return isLate(state, { waited: Math.max(0, only.age - 1) * pingInterval });
}

/** §3.3: the first report of a task counts, and reducers are told where a repeated map's output is. */
function complete(before: Master, { from, payload }: Of<'Done'>): Reaction<Master> {
  const { task } = payload;
  const state = isSame(payload, runningOn(before, from)) ? withWorker(before, from, { status: 'idle' }) : before;
  if (isCompleted(state, task)) return [state, [step('ignore', payload)]];
  const next = { ...state, completed: [...state.completed, executionOf(payload)] };
  const rivals = runnersOf(next, task)
    .filter(({ latest }) => (latest?.number ?? 0) < payload.number)
    .map(({ id }) => id);
  const left = next.tasks.filter((one) => isMap(one) === isMap(task) && !isCompleted(next, one)).length;
  const reducers = isMap(task) ? next.tasks.flatMap((one) => (isMap(one) ? [] : runnersOf(next, one))) : [];
  return [
    next,
    [
      step('complete', { ...payload, rivals, left }),
      ...reducers.map(({ id }) => send(id, 'Locations', { maps: completedMaps(next) })),
    ],
  ];
}

function ping(state: Master): Reaction<Master> {
  const workers = state.workers.map((one) => ({ ...one, silence: one.silence + 1, age: one.age + 1 }));
  const maps = completedMaps(state);
  return [{ ...state, workers }, workers.map(({ id, latest }) => send(id, 'Ping', { assigned: latest, maps }))];
}

export const hasFailed = rule('has-failed', {
  says: 'The worker counts as failed, and its running task is handed out again.',
  source: `${PAPER}, §3.3; the number is ours`,
  facts: ['missed'],
  is: `missed >= ${MISSED_PINGS}`,
});

export const repeatsMaps = rule('repeats-maps', {
  says: 'Its finished maps run again, because their output is on its disk. Its finished reduces stay.',
  source: `${PAPER}, §3.3`,
  is: 'true',
});

function detectFailures(state: Master): Reaction<Master> {
  const silent = state.workers.filter(({ status, silence }) => status !== 'failed' && silence > 0);
  const worker = silent.find(({ silence }) => hasFailed(state, { missed: silence }))?.id;
  if (worker === undefined) return [state, []];
  const next = withWorker(state, worker, { status: 'failed' });
  const maps = completedMaps(state).filter((one) => one.worker === worker);
  const task = runningOn(state, worker)?.task;
  const running = task !== undefined && isIdle(next, task) ? task : null;
  const failure = step('fail', { worker, running, maps: maps.map((one) => one.task) });
  return andThen([next, [failure]], [(now) => resetMaps(now, maps), detectFailures]);
}

function resetMaps(state: Master, maps: readonly Execution[]): Reaction<Master> {
  const lost = state.completed.filter((one) => maps.some((map) => isSame(one, map)));
  if (lost.length === 0 || !repeatsMaps(state)) return [state, []];
  return [
    { ...state, completed: state.completed.filter((one) => !lost.includes(one)) },
    lost.map((one) => step('reset', one)),
  ];
}

function hear(state: Master, { from }: Of<'Pong' | 'Done'>): Reaction<Master> {
  return state.workers.some(({ id, status }) => id === from && status === 'failed')
    ? [withWorker(state, from, { silence: 0, status: 'idle' }), [step('rejoin', { worker: from })]]
    : [withWorker(state, from, { silence: 0 }), []];
}

/** Two cases that the paper leaves open: a lost message or quick restart, and no free worker for a repeated map. */
function checkProgress(state: Master, { from, payload }: Of<'Pong'>): Reaction<Master> {
  const assignment = runningOn(state, from);
  if (assignment === null) return [state, []];
  const freed = withWorker(state, from, { status: 'idle' });
  if (isSame(assignment, payload.notRunning))
    return isCompleted(state, assignment.task)
      ? [freed, []]
      : [state, [send(from, 'Assign', { assignment, maps: completedMaps(state) })]];
  const isBlocked = !isMap(assignment.task) && payload.lacks.some((task) => isIdle(state, task));
  return isBlocked && state.workers.every(({ status }) => status !== 'idle')
    ? [freed, [step('preempt', assignment)]]
    : [state, []];
}

export const master = chart<Master, JobEvent>(create)({
  id: 'master',
  delays: { ping: (state) => state.options.pingInterval },
  guards: { isNew: (state) => state.job === 'new', wasDone: (state) => state.job === 'done', isJobDone },
  actions: {
    begin: (state): Reaction<Master> => [
      { ...state, job: 'begun' },
      [step('begin', { maps: state.tasks.filter(isMap).length })],
    ],
    end: (state): Reaction<Master> => [{ ...state, job: 'done' }, [step('end', { assignments: state.assignments })]],
    resetLostMaps: (state, { payload }: Of<'Pong'>) => resetMaps(state, payload.lost),
    ignore: (state, { payload }: Of<'Done'>): Reaction<Master> => [state, [step('ignore', payload)]],
    schedule,
    complete,
    ping,
    detectFailures,
    hear,
    checkProgress,
  },
  initial: 'starting',
  states: {
    starting: {
      always: [
        { guard: 'isNew', target: 'running', actions: ['begin', 'schedule'] },
        { guard: 'wasDone', target: 'done' },
        // §3.3: the job does not survive its master.
        { target: 'aborted' },
      ],
    },
    running: {
      always: { guard: 'isJobDone', target: 'done', actions: 'end' },
      after: { ping: { target: 'running', reenter: true, actions: ['detectFailures', 'ping', 'schedule'] } },
      on: {
        Done: { actions: ['hear', 'complete', 'schedule'] },
        Pong: { actions: ['hear', 'resetLostMaps', 'checkProgress', 'schedule'] },
      },
    },
    done: { on: { Done: { actions: 'ignore' } } },
    aborted: {},
  },
});
