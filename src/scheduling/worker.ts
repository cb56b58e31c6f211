/** The page's only way to call a worker: Comlink, plus cancellation, progress, and an error if the worker cannot start. */
import { type Remote, wrap } from 'comlink';

/** Calls a function that the worker has exposed with Comlink's `expose`. */
export type CallWorker<Api> = <Call extends Promise<unknown>>(
  call: (api: Remote<Api>) => Call,
) => Promise<Awaited<Call>>;

export interface WorkerOptions<Progress> {
  /** Terminates the worker. Pending and later calls reject with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Receives what the worker passes to `reportProgress`, in order, and before the result of the call. */
  readonly onProgress?: (progress: Progress) => void;
}

/** The worker's script could not be loaded or run. */
export class WorkerError extends Error {}

export function connectWorker<Api, Progress = never>(
  worker: Worker,
  { signal, onProgress }: WorkerOptions<Progress> = {},
): CallWorker<Api> {
  const api = wrap<Api>(worker);
  const ended = new Promise<never>((_, reject) => {
    const end = (reason: unknown) => {
      worker.terminate();
      reject(reason);
    };
    if (signal?.aborted) end(signal.reason);
    signal?.addEventListener('abort', () => end(signal.reason));
    worker.addEventListener('error', ({ message }) => {
      end(new WorkerError(message));
      // A new release may have replaced the script. This is Vite's event for a missing module: the page checks for one.
      dispatchEvent(new Event('vite:preloadError'));
    });
  });
  ended.catch(() => {}); // no call need be pending when the worker ends
  worker.addEventListener('message', ({ data }: MessageEvent<{ readonly progress?: Progress }>) => {
    if (data.progress !== undefined && signal?.aborted !== true) onProgress?.(data.progress);
  });
  return (call) => Promise.race([ended, call(api)]);
}

/** Inside a worker. Unlike a Comlink callback, this shares the channel of the results, so the order is kept. */
export function reportProgress<Progress>(progress: Progress): void {
  postMessage({ progress });
}

/** Inside a worker: a function that returns true at most ten times a second, which is enough for a progress display. */
export function createProgressTimer(): () => boolean {
  let dueAt = 0;
  return () => {
    if (performance.now() < dueAt) return false;
    dueAt = performance.now() + PROGRESS_INTERVAL_MS;
    return true;
  };
}

const PROGRESS_INTERVAL_MS = 100;
