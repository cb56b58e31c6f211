/** The scheduler for components: a value that may take longer than a frame to compute. */
import { useEffect, useReducer, useRef } from 'react';
import { type Priority, schedule } from './scheduler.ts';

interface Finished<Inputs, Value> {
  readonly inputs: Inputs;
  readonly value: Value;
}

interface TaskResult<Inputs, Value> {
  /** For the present inputs; undefined until it is computed. */
  readonly value: Value | undefined;
  /** The latest result, which may be for earlier inputs. */
  readonly last: Finished<Inputs, Value> | undefined;
}

interface TaskOptions<Inputs> {
  /** Default: `high`, so that small work is done within the render. */
  readonly priority?: Priority;
  /** True: the running task is finished first, not cancelled. For inputs that change faster than they are processed. */
  readonly finishFirst?: (running: Inputs, next: Inputs) => boolean;
}

interface Task<Inputs, Value> {
  readonly inputs: Inputs;
  readonly controller: AbortController;
  isDone: boolean;
  /** Until the task is done, the result of an earlier one. */
  result: Finished<Inputs, Value> | undefined;
  failure?: { readonly error: unknown };
}

/**
 * Runs `work(...inputs)` whenever one of the inputs changes, by identity. Without inputs there is no work and no
 * result. What `work` throws reaches the nearest error boundary.
 */
export function useTask<Inputs extends unknown[], Value>(
  inputs: [...Inputs] | undefined | false,
  // The intersection keeps TypeScript from inferring the inputs from a `work` that takes only some of them.
  work: (...inputs: Inputs & {}) => Generator<unknown, Value>,
  { priority = 'high', finishFirst }: TaskOptions<NoInfer<Inputs>> = {},
): TaskResult<Inputs, Value> {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const current = useRef<Task<Inputs, Value>>(undefined);
  useEffect(() => () => current.current?.controller.abort(), []);

  let task = current.current;
  if (!inputs) {
    task?.controller.abort();
    current.current = undefined;
    return { value: undefined, last: undefined };
  }
  const areCurrent = (others: Inputs) => others.every((other, index) => Object.is(other, inputs[index]));
  if (task === undefined || (!areCurrent(task.inputs) && (task.isDone || !finishFirst?.(task.inputs, inputs)))) {
    if (task?.isDone === false) task.controller.abort();
    task = { inputs, controller: new AbortController(), isDone: false, result: task?.result };
    current.current = task;
    const ended = schedule(
      record(task, () => work(...inputs)),
      { priority, signal: task.controller.signal },
    );
    // `record` catches errors, so the promise rejects only when the task is cancelled.
    if (!task.isDone) ended.then(render, () => {});
  }
  if (task.failure !== undefined) throw task.failure.error;
  const last = task.result;
  return { value: last && areCurrent(last.inputs) ? last.value : undefined, last };
}

/** Writes the outcome into `task`, where the render can read it without waiting for a promise. */
function* record<Inputs, Value>(task: Task<Inputs, Value>, work: () => Generator<unknown, Value>) {
  try {
    task.result = { inputs: task.inputs, value: yield* work() };
  } catch (error) {
    task.failure = { error };
  }
  task.isDone = true;
}
