/** The messages and steps of the master, the workers and the file system. */
import { count, type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import { type Pairs, pairsText } from './word-count.ts';

/** `map 1` or `reduce 2`. */
export type Task = string;
/** One run of a task. `number` counts the master's assignments. */
export type Execution = { readonly task: Task; readonly worker: ProcessId; readonly number: number };
export type Assignment = Execution & { readonly reason: 'first' | 'again' | 'backup' };
/** The completed maps, and so the places of their output. */
export type Locations = { readonly maps: readonly Execution[] };
export type Output = Execution & { readonly pairs: Pairs };
/** The part of a map's output that is for one reduce task. */
export type Region = Output & { readonly reduce: Task };
type Ping = Locations & { readonly assigned: Execution | null };
type Pong = {
  /** The execution that the ping named, if the worker is not running it. */
  readonly notRunning: Execution | null;
  /** The maps whose output its reduce task has yet to read. */
  readonly lacks: readonly Task[];
  /** The maps that the ping located on its disk, but which are not there. */
  readonly lost: readonly Execution[];
};
/** `maps` were completed there, and `running` was in progress nowhere else. */
export type Failure = { readonly worker: ProcessId; readonly maps: readonly Task[]; readonly running: Task | null };
/** `rivals` got the same task earlier, and have not reported it. `left` counts the unfinished tasks of its kind. */
export type Completion = Assignment & { readonly rivals: readonly ProcessId[]; readonly left: number };

export const messages = {
  Assign: message<Locations & { readonly assignment: Assignment }>({
    tone: 'leading',
    caption: ({ assignment }) => `run ${assignment.task}`,
  }),
  Done: message<Assignment>({ reply: true, tone: 'leading', caption: ({ task }) => `${task} done` }),
  Locations: message<Locations>({ tone: 'leading', caption: () => 'new location' }),
  Fetch: message<{ readonly task: Task; readonly reduce: Task }>({
    tone: 'seeking',
    caption: ({ task }) => `fetch ${task}`,
  }),
  Region: message<Region>({ reply: true, tone: 'seeking', caption: ({ pairs }) => captionOf(pairs) }),
  Write: message<Output>({ tone: 'following', caption: ({ pairs }) => captionOf(pairs) }),
  Written: message<Execution>({ reply: true, tone: 'following', caption: () => 'written' }),
  Rename: message<Execution>({ tone: 'following', caption: () => 'rename' }),
  Renamed: message<Execution>({ reply: true, tone: 'following', caption: () => 'renamed' }),
  Ping: message<Ping>({ caption: () => 'ping', routine: () => true }),
  Pong: message<Pong>({ reply: true, caption: () => 'alive', routine: () => true }),
};

export const steps = {
  begin: (who: ProcessId, _: { readonly maps: number }) => `${who} begins the job`,
  start: (who: ProcessId, { task }: Assignment) => `${who} starts ${task}`,
  map: (who: ProcessId, { task, pairs }: Output & Assignment) => `${who} emits ${pairsText(pairs)} in ${task}`,
  shuffle: (who: ProcessId, { task, maps }: Execution & Locations) =>
    `${who} has read the output of ${count(maps.length, 'map')} for ${task}`,
  reduce: (who: ProcessId, { task, pairs }: Output & Locations) => `${who} counts ${pairsText(pairs)} in ${task}`,
  wait: (who: ProcessId, { lacks }: Execution & Locations & Pick<Pong, 'lacks'>) =>
    lacks.length > 0
      ? `${who} still lacks the output of ${listOf(lacks)}`
      : `${who} has all its input, but still waits`,
  publish: (who: ProcessId, { task, pairs }: Output & { readonly earlier: ProcessId | null }) =>
    `${who} has ${pairsText(pairs)} in ${fileOf(task)}`,
  finish: (who: ProcessId, { task }: Execution) => `${who} finishes ${task}`,
  complete: (who: ProcessId, { task, worker }: Completion) => `${who} records that ${worker} has completed ${task}`,
  ignore: (who: ProcessId, { task, worker }: Execution) =>
    `${who} ignores that ${worker} reports ${task}: it is complete already`,
  fail: (who: ProcessId, { worker }: Failure) => `${who} marks ${worker} as failed`,
  rejoin: (who: ProcessId, { worker }: Pick<Execution, 'worker'>) => `${who} hears from ${worker} again`,
  reset: (who: ProcessId, { task, worker }: Execution) => `${who} gives up the output of ${task} on ${worker}`,
  preempt: (who: ProcessId, { task, worker }: Execution) =>
    `${who} takes ${task} from ${worker}, to make room for a map`,
  end: (who: ProcessId, _: { readonly assignments: number }) => `${who} ends the job`,
};

export type JobEvent = EventsOf<typeof messages>;
export type Of<Type extends JobEvent['type']> = Extract<JobEvent, { type: Type }>;
export const { send, step, stepsIn, lastStep, lastSent, lastReceived } = vocabularyOf(messages, steps);

export function tasksOf(kind: 'map' | 'reduce', length: number): readonly Task[] {
  return Array.from({ length }, (_, index) => `${kind} ${index + 1}`);
}

export function isMap(task: Task): boolean {
  return task.startsWith('map');
}

/** From 0. */
export function indexOf(task: Task): number {
  return Number(task.split(' ')[1]) - 1;
}

export function fileOf(task: Task): string {
  return `file ${indexOf(task) + 1}`;
}

export function executionOf({ task, worker, number }: Execution): Execution {
  return { task, worker, number };
}

export function isSame(one: Execution, other: Execution | null): boolean {
  return one.number === other?.number && one.task === other.task && one.worker === other.worker;
}

/** A long caption would push the cards apart. */
function captionOf(pairs: Pairs): string {
  const text = pairsText(pairs);
  return text.length < 16 ? text : count(pairs.length, 'pair');
}
