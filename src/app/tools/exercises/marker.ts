/** The page's side of `mark-worker.ts`. */

import { printText } from '../../../core/scenario/text/print.ts';
import { connectWorker, type WorkerOptions } from '../../../scheduling/worker.ts';
import type { Answer, Exercise } from '../../../teach/grade/exercise.ts';
import type { Mark, Marking } from '../../../teach/grade/mark-answer.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { MarkApi } from './mark-worker.ts';

export type Marker = (answer: Answer) => Promise<Mark>;

/** Starts a worker that grades answers to the exercise. It lives until `options.signal` aborts. */
export function startMarker({ scenario, protocol }: Exercise, options: WorkerOptions<Marking>): Marker {
  const call = connectWorker<MarkApi, Marking>(startWorker('mark'), options);
  const exercise = printText(scenario, protocol);
  return (answer) => call((api) => api.mark(exercise, printText(answer.scenario, answer.protocol)));
}
