/** A worker runs one task at a time, and serves its maps' output from its local disk (Dean and Ghemawat 2004, §3.1). */

import { chart, drawWithin, type ProcessId, present, type Reaction, rulesOver } from '../../toolkit.ts';
import { usesTemporary } from './file-system.ts';
import {
  type Assignment,
  type Execution,
  executionOf,
  indexOf,
  isMap,
  isSame,
  type JobEvent,
  type Of,
  type Region,
  send,
  step,
  type Task,
  tasksOf,
} from './messages.ts';
import { FILE_SYSTEM, type JobInput, MASTER, PAPER, type Settings } from './options.ts';
import { map, type Pairs, partitionOf, reduce, splitsOf } from './word-count.ts';

export interface Worker extends Settings {
  readonly id: ProcessId;
  readonly seed: number;
  readonly splits: readonly (readonly string[])[];
  readonly disk: readonly Region[];
  readonly current: Assignment | null;
  readonly isRunning: boolean;
  /** The number that the master last named. An assignment with a lower one is out of date. */
  readonly expected: number;
  readonly maps: readonly Execution[];
  readonly fetched: readonly Region[];
  readonly sums: Pairs | null;
  /** A ping has come since its last request. At the next ping it asks again. */
  readonly isOverdue: boolean;
}

const NO_PROGRESS = { fetched: [], sums: null, isOverdue: false };

function create({ id, seed, options, rules }: JobInput): Worker {
  const splits = splitsOf(options.input);
  const idle = { current: null, isRunning: false, expected: 0, maps: [], ...NO_PROGRESS };
  return { id, seed, options, rules, splits, disk: [], ...idle };
}

/** The maps that its reduce task has not read yet. */
export function lackedMaps({ current, splits, fetched }: Worker): readonly Task[] {
  if (current === null || isMap(current.task)) return [];
  return tasksOf('map', splits.length).filter((task) => !fetched.some((one) => one.task === task));
}

function currentOf({ current }: Worker): Assignment {
  return present(current ?? undefined, 'current task');
}

function isNew(state: Worker, { payload: { assignment } }: Of<'Assign'>): boolean {
  return assignment.number >= state.expected && !isSame(assignment, state.current);
}

function start(state: Worker, { payload: { assignment, maps } }: Of<'Assign'>): Reaction<Worker> {
  return [
    { ...state, ...NO_PROGRESS, current: assignment, isRunning: true, expected: assignment.number, maps },
    [step('start', assignment)],
  ];
}

/** Steps 3 and 4: the pairs go to the local disk, in one region for each reduce task. */
function runMap(state: Worker): Reaction<Worker> {
  const current = currentOf(state);
  const { reduces, randomMap } = state.options;
  const pairs = map(state.splits[indexOf(current.task)] ?? []);
  const targets = pairs.map(([word], place) =>
    randomMap ? drawWithin(state.seed, `map/${current.number}/${place}`, [0, reduces - 1]) : partitionOf(word, reduces),
  );
  const regions = tasksOf('reduce', reduces).map(
    (task, index): Region => ({
      ...executionOf(current),
      reduce: task,
      pairs: pairs.filter((_, place) => targets[place] === index),
    }),
  );
  const disk = [...state.disk.filter(({ task }) => task !== current.task), ...regions];
  return [{ ...state, disk }, [step('map', { ...current, pairs })]];
}

function unreadMaps(state: Worker): readonly Execution[] {
  return state.maps.filter(({ task }) => lackedMaps(state).includes(task));
}

function regionsOnDisk({ disk }: Worker, task: Task, reduceTask: Task): readonly Region[] {
  return disk.filter((one) => one.task === task && one.reduce === reduceTask);
}

/** Step 5. Output that it has read stays valid when its map runs again (§3.3). */
function fetchRegions(state: Worker): Reaction<Worker> {
  const reduceTask = currentOf(state).task;
  const unread = unreadMaps(state);
  const local = unread.flatMap(({ task, worker }) =>
    worker === state.id ? regionsOnDisk(state, task, reduceTask) : [],
  );
  const requests = unread
    .filter(({ worker }) => worker !== state.id)
    .map(({ task, worker }) => send(worker, 'Fetch', { task, reduce: reduceTask }));
  return [{ ...state, fetched: [...state.fetched, ...local], isOverdue: false }, requests];
}

function serve(state: Worker, { from, payload }: Of<'Fetch'>): Reaction<Worker> {
  return [state, regionsOnDisk(state, payload.task, payload.reduce).map((region) => send(from, 'Region', region))];
}

function keepRegion(state: Worker, { payload }: Of<'Region'>): Reaction<Worker> {
  const isNeeded = payload.reduce === state.current?.task && lackedMaps(state).includes(payload.task);
  return [isNeeded ? { ...state, fetched: [...state.fetched, payload] } : state, []];
}

function noteWait(state: Worker): Reaction<Worker> {
  return [state, [step('wait', { ...currentOf(state), lacks: lackedMaps(state), maps: unreadMaps(state) })]];
}

const rule = rulesOver(({ rules }: Worker) => rules, {
  fetched: ['number', 'the maps whose output it has', ({ fetched }) => fetched.length],
  maps: ['number', 'the number of map tasks', ({ splits }) => splits.length],
});

export const hasAllInput = rule('has-all-input', {
  says: 'It adds up its pairs once it has fetched the output of every map.',
  source: `${PAPER}, §3.1`,
  facts: ['fetched', 'maps'],
  is: 'fetched = maps',
});

function endShuffle(state: Worker): Reaction<Worker> {
  return [state, [step('shuffle', { ...currentOf(state), maps: state.fetched.map(executionOf) })]];
}

/** Step 6. */
function runReduce(state: Worker): Reaction<Worker> {
  const sums = reduce(state.fetched.flatMap(({ pairs }) => pairs));
  return [
    { ...state, sums },
    [step('reduce', { ...currentOf(state), pairs: sums, maps: state.fetched.map(executionOf) })],
  ];
}

function write(state: Worker): Reaction<Worker> {
  return [
    { ...state, isOverdue: false },
    [send(FILE_SYSTEM, 'Write', { ...executionOf(currentOf(state)), pairs: state.sums ?? [] })],
  ];
}

function rename(state: Worker, { payload }: Of<'Written'>): Reaction<Worker> {
  return [{ ...state, isOverdue: false }, [send(FILE_SYSTEM, 'Rename', payload)]];
}

function answerPing(state: Worker, { payload: { assigned, maps } }: Of<'Ping'>): Reaction<Worker> {
  // A report that it has just sent may still be on its way.
  const isActive = state.current !== null && isSame(state.current, assigned) && (state.isRunning || !state.isOverdue);
  const notRunning = isActive ? null : assigned;
  const lost = maps.filter(({ task, worker }) => worker === state.id && !state.disk.some((one) => one.task === task));
  return [
    { ...state, maps, expected: assigned?.number ?? 0, isOverdue: true },
    [send(MASTER, 'Pong', { notRunning, lost, lacks: lackedMaps(state) })],
  ];
}

export const worker = chart<Worker, JobEvent>(create)({
  id: 'worker',
  delays: { compute: ({ options }) => options.taskTime * options.slowdown },
  guards: {
    isNew,
    isNewMap: (state, event: Of<'Assign'>) => isNew(state, event) && isMap(event.payload.assignment.task),
    isFinished: (state, { payload }: Of<'Assign'>) => !state.isRunning && isSame(payload.assignment, state.current),
    hasAllInput: (state) => hasAllInput(state),
    isOverdue: (state) => state.isOverdue,
    isCurrent: (state, { payload }: Of<'Written' | 'Renamed'>) => isSame(payload, state.current),
    skipsRename: (state, { payload }: Of<'Written'>) => isSame(payload, state.current) && !usesTemporary(state),
  },
  actions: {
    start,
    runMap,
    fetchRegions,
    serve,
    keepRegion,
    noteWait,
    endShuffle,
    runReduce,
    write,
    rename,
    answerPing,
    locate: (state, { payload }: Of<'Locations'>): Reaction<Worker> => [{ ...state, maps: payload.maps }, []],
    finish: (state): Reaction<Worker> => [
      { ...state, isRunning: false, isOverdue: false },
      [step('finish', currentOf(state))],
    ],
    report: (state): Reaction<Worker> => [state, [send(MASTER, 'Done', currentOf(state))]],
  },
  initial: 'idle',
  on: {
    Assign: [
      { guard: 'isNewMap', target: '.mapping', actions: 'start' },
      { guard: 'isNew', target: '.fetching', actions: ['start', 'fetchRegions'] },
      { guard: 'isFinished', actions: 'report' },
    ],
    Fetch: { actions: 'serve' },
    Ping: { actions: 'answerPing' },
  },
  states: {
    idle: {},
    mapping: { after: { compute: { target: 'idle', actions: ['runMap', 'finish', 'report'] } } },
    fetching: {
      always: { guard: 'hasAllInput', target: 'reducing', actions: 'endShuffle' },
      on: {
        Region: { actions: 'keepRegion' },
        Locations: { actions: ['locate', 'fetchRegions'] },
        Ping: { guard: 'isOverdue', actions: ['answerPing', 'noteWait', 'fetchRegions'] },
      },
    },
    reducing: { after: { compute: { target: 'writing', actions: ['runReduce', 'write'] } } },
    writing: {
      on: {
        Written: [
          { guard: 'skipsRename', target: 'idle', actions: ['finish', 'report'] },
          { guard: 'isCurrent', actions: 'rename' },
        ],
        Renamed: { guard: 'isCurrent', target: 'idle', actions: ['finish', 'report'] },
        Ping: { guard: 'isOverdue', actions: ['answerPing', 'write'] },
      },
    },
  },
});
