/** The workers of one random search, one per core. */
import type { Sharing } from '../../../analysis/explore/search.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { ExploreApi, ExploreProgress } from './explore-worker.ts';

const MAX_WORKERS = 16;

/** A search without an end of its own, on the page's clock. */
export const ON_PAGE: Pick<Sharing, 'count' | 'now' | 'wait'> = {
  count: Number.POSITIVE_INFINITY,
  now: () => performance.now(),
  wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};

interface SearchWorkers {
  readonly all: readonly CallWorker<ExploreApi>[];
  readonly first: CallWorker<ExploreApi>;
  endAllBut(kept: CallWorker<ExploreApi> | undefined): void;
}

/** Each starts with its first call, since a kept run needs only one. `signal` ends them all. */
export function startSearchWorkers(
  signal: AbortSignal,
  onProgress: (progress: ExploreProgress) => void = () => {},
): SearchWorkers {
  const start = () => {
    const own = new AbortController();
    signal.addEventListener('abort', () => own.abort());
    const options = { signal: own.signal, onProgress };
    let connected: CallWorker<ExploreApi> | undefined;
    const call: CallWorker<ExploreApi> = (ask) => {
      connected ??= connectWorker<ExploreApi, ExploreProgress>(startWorker('explore'), options);
      return connected(ask);
    };
    return { own, call };
  };
  const first = start();
  const count = Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS);
  const workers = [first, ...Array.from({ length: count - 1 }, start)];
  return {
    all: workers.map(({ call }) => call),
    first: first.call,
    endAllBut(kept) {
      for (const { own, call } of workers) if (call !== kept) own.abort();
    },
  };
}
