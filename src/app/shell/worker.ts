/**
 * The entry of the page's workers, whose name says which job to load. The bundler builds each entry by itself, so with
 * one entry the jobs share the kernel, the protocols and the sandbox.
 */
import type { WorkerName } from '../base/workers/start-worker.ts';

const JOBS: Readonly<Record<WorkerName, () => Promise<unknown>>> = {
  explore: () => import('../tools/search-jobs/explore-worker.ts'),
  format: () => import('../tools/code/format-worker.ts'),
  history: () => import('../pages/check-history/history-worker.ts'),
  import: () => import('../pages/log/import-worker.ts'),
  grade: () => import('../tools/exercises/grade-worker.ts'),
  question: () => import('../player/background/question-worker.ts'),
  solve: () => import('../tools/by-hand/solve-worker.ts'),
  tape: () => import('../pages/programs/tape-worker.ts'),
  verify: () => import('../tools/search-jobs/verify-worker.ts'),
};

/** Calls that arrive before the job listens for them. */
const waiting: unknown[] = [];

function keep(event: MessageEvent): void {
  event.stopImmediatePropagation();
  waiting.push(event.data);
}

function passOn(): void {
  removeEventListener('message', keep);
  for (const data of waiting.splice(0)) dispatchEvent(new MessageEvent('message', { data }));
}

addEventListener('message', keep);
JOBS[self.name as WorkerName]().then(passOn, reportError); // `startWorker` gives the name
