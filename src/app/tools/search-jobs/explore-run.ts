/** The search for a failure, on one worker per core. */

import { shareOut } from '../../../analysis/explore/search.ts';
import type { CallWorker } from '../../../scheduling/worker.ts';
import { createJob, type JobState } from '../../base/workers/job.ts';
import type { ExploreApi, ExploreRequest, ExploreResult } from './explore-worker.ts';
import { ON_PAGE, startSearchWorkers } from './search-workers.ts';

interface Explored {
  readonly done: number;
  /** The fraction of the time limit used so far. */
  readonly spent: number;
  /** Smaller scenarios tried. */
  readonly attempts: number;
  /** While the job runs, this run is being shrunk. */
  readonly result?: ExploreResult;
}

export type ExploreState = JobState<Explored>;

export const useExplore = createJob<Explored>({ done: 0, spent: 0, attempts: 0 });

/** Runs per call. Batching keeps the workers busy while the page draws a frame. */
const BATCH = 4;
const PROGRESS_MS = 200;

/** The time limit `seconds` does not apply to shrinking. `onFound` is called when there is a run to show. */
export function startExplore(request: ExploreRequest, seconds: number, onFound: () => void): Promise<void> {
  return useExplore.start(async (signal, report) => {
    const start = performance.now();
    let done = 0;
    // A batch may take seconds, so the progress follows the clock.
    const clock = setInterval(() => report({ done, spent: (performance.now() - start) / 1000 / seconds }), PROGRESS_MS);
    signal.addEventListener('abort', () => clearInterval(clock));
    const workers = startSearchWorkers(signal, (shrunk) => {
      report(shrunk);
      onFound();
    });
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
    report({ done });
    if (hit !== undefined) report({ result: await hit.call((api) => api.shrinkHit(request, hit.position)) });
  });
}
