/**
 * The entry of the page's workers, whose name says which job to load. The bundler builds each entry by itself, so with
 * one entry the jobs share the kernel, the protocols and the sandbox.
 */
const JOBS = {
  explore: () => import('../explore/explore-worker.ts'),
  format: () => import('../code/format-worker.ts'),
  history: () => import('../check-history/history-worker.ts'),
  import: () => import('../import-log/import-worker.ts'),
  mark: () => import('../code/mark-worker.ts'),
  question: () => import('./question-worker.ts'),
  solve: () => import('../puzzles/solve-worker.ts'),
  tape: () => import('../test-programs/tape-worker.ts'),
  verify: () => import('../verify/verify-worker.ts'),
};

export type Job = keyof typeof JOBS;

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
JOBS[self.name as Job]().then(passOn, reportError); // `startWorker` gives the name
