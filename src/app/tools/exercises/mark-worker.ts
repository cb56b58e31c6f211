/** Grades answers in a worker. */
import { expose } from 'comlink';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { readAnswer, readExercise } from '../../../teach/grade/exercise.ts';
import { type Mark, type Marking, markAnswer } from '../../../teach/grade/mark-answer.ts';

const api = { mark };
export type MarkApi = typeof api;
expose(api);

async function mark(exerciseText: string, answerText: string): Promise<Mark> {
  const exercise = await readExercise(exerciseText);
  if (!exercise.ok) throw new Error(exercise.error);
  const answer = await readAnswer(exercise.value, answerText);
  if (!answer.ok) throw new Error(answer.error);
  const isProgressDue = createProgressTimer();
  const marking = markAnswer(exercise.value, answer.value);
  for (let step = marking.next(); ; step = marking.next()) {
    if (step.done === true) return step.value;
    if (isProgressDue()) reportProgress<Marking>(step.value);
  }
}
