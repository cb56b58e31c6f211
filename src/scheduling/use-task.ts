/** The scheduler for components: a value that may take longer than a frame to compute. */
import { useEffect, useReducer, useRef } from 'react';
import { type Priority, schedule } from './scheduler.ts';

export interface TaskResult<Input, Value> {
  readonly input: Input;
  readonly value: Value;
}

export interface TaskOptions<Input> {
  /** Default: `high`, so that small work is done within the render. */
  readonly priority?: Priority;
  /** True: the running task is finished first, not cancelled. For input that changes faster than it is processed. */
  readonly finishFirst?: (running: Input, next: Input) => boolean;
}

interface Task<Input, Value> {
  readonly input: Input;
  readonly controller: AbortController;
  isDone: boolean;
  /** Until the task is done, the result of an earlier one. */
  result: TaskResult<Input, Value> | undefined;
  failure?: { readonly error: unknown };
}

/**
 * Runs `work(input)` whenever `input` changes, by identity. Returns the latest finished result with its input, which
 * may be an earlier one; undefined: none yet. What `work` throws reaches the nearest error boundary.
 */
export function useTask<Input, Value>(
  input: Input,
  work: (input: Input) => Generator<unknown, Value>,
  { priority = 'high', finishFirst }: TaskOptions<Input> = {},
): TaskResult<Input, Value> | undefined {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const current = useRef<Task<Input, Value>>(undefined);
  useEffect(() => () => current.current?.controller.abort(), []);

  let task = current.current;
  if (task === undefined || (task.input !== input && (task.isDone || !finishFirst?.(task.input, input)))) {
    if (task?.isDone === false) task.controller.abort();
    task = { input, controller: new AbortController(), isDone: false, result: task?.result };
    current.current = task;
    const ended = schedule(record(task, work), { priority, signal: task.controller.signal });
    // `record` catches errors, so the promise rejects only when the task is cancelled.
    if (!task.isDone) ended.then(render, () => {});
  }
  if (task.failure !== undefined) throw task.failure.error;
  return task.result;
}

/** Writes the outcome into `task`, where the render can read it without waiting for a promise. */
function* record<Input, Value>(task: Task<Input, Value>, work: (input: Input) => Generator<unknown, Value>) {
  try {
    task.result = { input: task.input, value: yield* work(task.input) };
  } catch (error) {
    task.failure = { error };
  }
  task.isDone = true;
}
