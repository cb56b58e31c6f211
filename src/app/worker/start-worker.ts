import type { Job } from './main.ts';

/** Pass the result to `connectWorker`. */
export function startWorker(name: Job): Worker {
  return new Worker(new URL('./main.ts', import.meta.url), { type: 'module', name });
}
