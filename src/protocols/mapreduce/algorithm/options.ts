/** What a scenario can choose: options, and who takes part. */
import { type Cast, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';
import { inputWarning, MOST, parseInput } from './word-count.ts';

export const PAPER = 'Dean and Ghemawat 2004';
export const MASTER = 'M1';
export const FILE_SYSTEM = 'F1';
/** A worker that is silent for so many pings counts as failed. */
export const MISSED_PINGS = 3;

export const options = defineOptions({
  input: {
    kind: 'text',
    title: 'Input',
    hint: `Up to ${MOST.words} words to count, with spaces between them. A | begins the next of up to ${MOST.splits} splits, each with its own map task.`,
    fallback: 'fox cat fox | cat fox dog',
    parse: parseInput,
    warn: inputWarning,
  },
  reduces: {
    kind: 'integer',
    title: 'Reduce tasks',
    hint: 'The number of reduce tasks, and so of output files.',
    fallback: 2,
    min: 1,
    max: 4,
  },
  taskTime: { title: 'Task time', hint: 'How long a healthy worker computes for one task.', fallback: 100 * MS },
  slowdown: {
    kind: 'integer',
    title: 'Slowdown',
    hint: 'How many times as long a worker computes: set it for one worker, e.g. "set W2 slowdown=6".',
    fallback: 1,
    min: 1,
    max: 30,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isWorker),
  },
  backupTasks: {
    title: 'Backup tasks',
    hint: 'A worker with nothing else to do runs a second copy of a task that is late.',
    fallback: false,
  },
  randomMap: {
    title: 'Random map',
    hint: 'The map is not deterministic: each execution sends each pair to a random reduce task.',
    fallback: false,
  },
  pingInterval: {
    title: 'Ping interval',
    hint: `How often the master pings. A worker that misses ${MISSED_PINGS} pings counts as failed.`,
    fallback: 50 * MS,
    min: 10 * MS,
  },
});

export type JobInput = ProcessInput<OptionsOf<typeof options>>;
export type Settings = Pick<JobInput, 'options' | 'rules'>;

export function isWorker(process: ProcessId): boolean {
  return process !== MASTER && process !== FILE_SYSTEM;
}

export const cast: Cast = {
  kindOf: (process) => (isWorker(process) ? 'worker' : process === MASTER ? 'master' : 'file-system'),
  named: (count) => [MASTER, ...Array.from({ length: count - 2 }, (_, index) => `W${index + 1}`), FILE_SYSTEM],
  check: (processes) =>
    processes.includes(MASTER) && processes.includes(FILE_SYSTEM)
      ? undefined
      : `a job needs the master ${MASTER} and the file system ${FILE_SYSTEM}`,
};
