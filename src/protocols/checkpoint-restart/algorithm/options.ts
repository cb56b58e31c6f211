/** The options, and who takes part. */
import { type Cast, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';

export const SOURCE = 'Kleppmann 2017, ch. 8';
export const COORDINATOR = 'M1';
export const RESTARTS = { option: 'recovery', values: ['restart'] } as const;

export const options = defineOptions({
  recovery: {
    title: 'After a failure',
    hint: 'All nodes restart from the last checkpoint, as in a supercomputer. Or the tasks are independent, and the other nodes carry on, as in a cloud.',
    fallback: 'restart',
    choices: ['restart', 'carry-on'],
  },
  checkpointEvery: {
    kind: 'integer',
    title: 'Steps between checkpoints',
    hint: 'After this many steps, all nodes stop computing and save their state.',
    fallback: 6,
    min: 1,
    max: 100,
    dial: { from: 1, to: 16, step: 1 },
    needs: RESTARTS,
  },
  checkpointTime: {
    title: 'Checkpoint time',
    hint: 'How long a node needs to save or load its state.',
    fallback: 100 * MS,
    needs: RESTARTS,
  },
  steps: {
    kind: 'integer',
    title: 'Steps',
    hint: 'The size of the job. A step has as many tasks as there are nodes.',
    fallback: 16,
    min: 1,
    max: 100,
  },
  taskTime: { title: 'Task time', hint: 'How long a node computes for one task.', fallback: 100 * MS },
  timeout: {
    title: 'Timeout',
    hint: 'A node counts as failed if its answer is this much later than its work should take.',
    fallback: 100 * MS,
  },
});

export type Options = OptionsOf<typeof options>;
export type Input = ProcessInput<Options>;

export function nodesOf({ processes }: Pick<Input, 'processes'>): readonly ProcessId[] {
  return processes.filter((id) => id !== COORDINATOR);
}

export const cast: Cast = {
  kindOf: (process) => (process === COORDINATOR ? 'coordinator' : 'node'),
  named: (count) => [COORDINATOR, ...Array.from({ length: count - 1 }, (_, index) => `S${index + 1}`)],
  check: (processes) => (processes.includes(COORDINATOR) ? undefined : `a job needs the coordinator ${COORDINATOR}`),
};
