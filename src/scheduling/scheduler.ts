/** The page's only scheduler: long work runs on the main thread in one slice per frame (docs/adr/responsiveness.md). */
import { onFrame } from './frame-loop.ts';

/**
 * `urgent`: the page has nothing to show without the result. Like `high`, but its slices do not wait for frames.
 * `high`: the user is waiting for the result. It starts inside `schedule`, so small work is done when that returns.
 * `low`: starts after the next frame, and runs while no other task is waiting.
 */
export type Priority = 'urgent' | 'high' | 'low';

export interface ScheduleOptions {
  /** Default: `low`. */
  readonly priority?: Priority;
  readonly signal?: AbortSignal;
}

/** Runs a task until it ends or the slice does; true: it has ended. */
type Task = () => boolean;

/** How long a high-priority task may run inside `schedule`. */
const HEAD_START_MS = 8;
/** A slice ends this long after its frame began, in time for the next frame at 60 Hz. */
const FRAME_END_MS = 14;
/** If drawing took the whole frame, a slice still gets this much time, or this share of a slow frame. */
const MIN_SLICE = { ms: 5, share: 1 / 4 } as const;
/** Short enough for input to be handled without a noticeable delay. */
const URGENT_SLICE_MS = 40;
/** A hidden tab gets no frames: there the next slice starts after this long. */
const MAX_WAIT_MS = 100;

const queues: Readonly<Record<Priority, Task[]>> = { urgent: [], high: [], low: [] };
let isSliceRequested = false;
let deadline = 0;

/**
 * Runs `work`, which yields wherever it may be interrupted. Tasks of one priority take turns, frame by frame.
 * Rejects with what `work` throws, or with the signal's reason.
 */
export function schedule<Value>(
  work: Generator<unknown, Value>,
  { priority = 'low', signal }: ScheduleOptions = {},
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const task: Task = () => {
      try {
        do {
          signal?.throwIfAborted();
          const step = work.next();
          if (step.done === true) {
            resolve(step.value);
            return true;
          }
        } while (timeLeft() > 0);
        return false;
      } catch (error) {
        reject(error);
        return true;
      }
    };
    if (priority !== 'low' && runUntil(performance.now() + HEAD_START_MS, task)) return;
    queues[priority].push(task);
    requestSlice();
  });
}

/** Real ms left in the current slice, for work that is cheaper to bound by the clock than to yield often. */
export function timeLeft(): number {
  return Math.max(deadline - performance.now(), 0);
}

export function hasUrgentWork(): boolean {
  return queues.urgent.length > 0;
}

/** For `catch`: a cancellation is not a failure. */
export function ignoreAbort(error: unknown): undefined {
  if (!(error instanceof DOMException && error.name === 'AbortError')) throw error;
}

/** The slice is a task of its own after the paint, so input is handled between drawing and computing. */
function requestSlice(): void {
  if (isSliceRequested) return;
  isSliceRequested = true;
  if (hasUrgentWork()) return void setTimeout(() => runSlice(performance.now() + URGENT_SLICE_MS));
  const startSlice = (frameMs: number) => {
    stopWaiting();
    clearTimeout(fallback);
    const frameEnd = performance.now() + FRAME_END_MS;
    const minMs = Math.max(MIN_SLICE.ms, frameMs * MIN_SLICE.share);
    setTimeout(() => runSlice(Math.max(frameEnd, performance.now() + minMs)));
  };
  const stopWaiting = onFrame(startSlice);
  const fallback = setTimeout(startSlice, MAX_WAIT_MS, MAX_WAIT_MS);
}

function runSlice(end: number): void {
  isSliceRequested = false;
  do {
    const queue = nextQueue();
    const task = queue?.shift();
    if (queue === undefined || task === undefined) return;
    if (!runUntil(end, task)) queue.push(task);
    // An urgent result is painted before other work goes on.
    else if (queue === queues.urgent) break;
  } while (performance.now() < end);
  if (nextQueue() !== undefined) requestSlice();
}

function nextQueue(): Task[] | undefined {
  return [queues.urgent, queues.high, queues.low].find(({ length }) => length > 0);
}

/** A task may schedule a high-priority one, so deadlines nest. */
function runUntil(end: number, task: Task): boolean {
  const outer = deadline;
  deadline = end;
  const hasEnded = task();
  deadline = outer;
  return hasEnded;
}
