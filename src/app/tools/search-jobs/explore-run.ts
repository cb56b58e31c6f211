/** The search for a failure, on one worker per core, as state for the dialog. */

import { create } from 'zustand';
import * as strings from '#strings/explore.ts';
import { shareOut } from '../../../analysis/explore/search.ts';
import { type CallWorker, WorkerError } from '../../../scheduling/worker.ts';
import type { ExploreApi, ExploreProgress, ExploreRequest, ExploreResult } from './explore-worker.ts';
import { ON_PAGE, startSearchWorkers } from './search-workers.ts';

export interface ExploreState {
  readonly phase: 'idle' | 'searching' | 'shrinking' | 'found' | 'exhausted' | 'cancelled' | 'failed';
  readonly done: number;
  /** The fraction of the time limit used so far. */
  readonly spent: number;
  /** Smaller scenarios tried. */
  readonly attempts: number;
  readonly result: ExploreResult | undefined;
  readonly message: string;
}

const IDLE: ExploreState = { phase: 'idle', done: 0, spent: 0, attempts: 0, result: undefined, message: '' };

export const useExplore = create<ExploreState>(() => IDLE);

/** Runs per call. Batching keeps the workers busy while the page draws a frame. */
const BATCH = 4;
const PROGRESS_MS = 200;

let stop = () => {};

/** Ends any running search, and forgets its answer. */
export function resetExplore(): void {
  stop();
  useExplore.setState(IDLE);
}

/** The time limit `seconds` does not apply to shrinking. `onFound` is called when there is a run to show. */
export async function startExplore(request: ExploreRequest, seconds: number, onFound: () => void): Promise<void> {
  resetExplore();
  useExplore.setState({ phase: 'searching' });
  const whole = new AbortController();
  stop = () => whole.abort();
  const onShrunk = (progress: ExploreProgress) => {
    useExplore.setState({ phase: 'shrinking', ...progress });
    onFound();
  };
  const start = performance.now();
  let done = 0;
  // A batch may take seconds, so the progress follows the clock.
  const clock = setInterval(
    () => useExplore.setState({ done, spent: (performance.now() - start) / 1000 / seconds }),
    PROGRESS_MS,
  );
  whole.signal.addEventListener('abort', () => clearInterval(clock));
  try {
    const workers = startSearchWorkers(whole.signal, onShrunk);
    // The first hit wins, since an earlier try may take seconds. Only its worker remembers it.
    const hit = await new Promise<{ call: CallWorker<ExploreApi>; position: number } | undefined>((resolve, reject) => {
      const searchers = workers.all.map((call) => async (from: number, to: number) => {
        const position = await call((api) => api.firstHit(request, from, to));
        if (position !== undefined) resolve({ call, position });
        return position;
      });
      const onProgress = (tried: number) => {
        done = tried;
      };
      shareOut(searchers, { ...ON_PAGE, batch: BATCH, seconds, onProgress }).then(() => resolve(undefined), reject);
    });
    workers.endAllBut(hit?.call);
    const result = await hit?.call((api) => api.shrinkHit(request, hit.position));
    useExplore.setState({ phase: result === undefined ? 'exhausted' : 'found', done, result });
  } catch (error) {
    if (!whole.signal.aborted) useExplore.setState({ phase: 'failed', message: failureText(error) });
  } finally {
    whole.abort();
  }
}

/** The error message for a failed worker call. */
export function failureText(error: unknown): string {
  if (error instanceof WorkerError) return strings.workerDidNotStart;
  return error instanceof Error ? error.message : String(error);
}

/** A failure that was already found is kept. */
export function cancelExplore(): void {
  stop();
  const { phase } = useExplore.getState();
  if (phase === 'searching' || phase === 'shrinking') useExplore.setState({ phase: 'cancelled' });
}
