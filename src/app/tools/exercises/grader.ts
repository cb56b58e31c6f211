/** The page's side of `grade-worker.ts`. */

import { printText } from '../../../core/scenario/text/print.ts';
import { connectWorker, type WorkerOptions } from '../../../scheduling/worker.ts';
import type { Answer, Exercise } from '../../../teach/grade/exercise.ts';
import type { Grade, GradingProgress } from '../../../teach/grade/grade-answer.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { GradeApi } from './grade-worker.ts';

export type Grader = (answer: Answer) => Promise<Grade>;

/** Starts a worker that grades answers to the exercise. It lives until `options.signal` aborts. */
export function startGrader({ scenario, protocol }: Exercise, options: WorkerOptions<GradingProgress>): Grader {
  const call = connectWorker<GradeApi, GradingProgress>(startWorker('grade'), options);
  const exercise = printText(scenario, protocol);
  return (answer) => call((api) => api.grade(exercise, printText(answer.scenario, answer.protocol)));
}
