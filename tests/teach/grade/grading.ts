import { readAnswer, readExercise } from '../../../src/teach/grade/exercise.ts';
import { gradeAnswer } from '../../../src/teach/grade/grade-answer.ts';

/** With `seeds`, only that many of its runs count. */
export async function exerciseIn(text, seeds = undefined) {
  const read = await readExercise(text);
  if (!read.ok) throw new Error(read.error);
  const { task } = read.value;
  if (task.runs === undefined || seeds === undefined) return read.value;
  return { ...read.value, task: { ...task, runs: { ...task.runs, seeds } } };
}

export async function gradeOf(exercise, text) {
  const answer = await readAnswer(exercise, text);
  if (!answer.ok) throw new Error(answer.error);
  const grading = gradeAnswer(exercise, answer.value);
  for (;;) {
    const next = grading.next();
    if (next.done === true) return next.value;
  }
}
