/** Grades answers in a worker. */
import { expose } from 'comlink';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { readAnswer, readExercise } from '../../../teach/grade/exercise.ts';
import { type Grade, type GradingProgress, gradeAnswer } from '../../../teach/grade/grade-answer.ts';

const api = { grade };
export type GradeApi = typeof api;
expose(api);

async function grade(exerciseText: string, answerText: string): Promise<Grade> {
  const exercise = await readExercise(exerciseText);
  if (!exercise.ok) throw new Error(exercise.error);
  const answer = await readAnswer(exercise.value, answerText);
  if (!answer.ok) throw new Error(answer.error);
  const isProgressDue = createProgressTimer();
  const grading = gradeAnswer(exercise.value, answer.value);
  for (let step = grading.next(); ; step = grading.next()) {
    if (step.done === true) return step.value;
    if (isProgressDue()) reportProgress<GradingProgress>(step.value);
  }
}
