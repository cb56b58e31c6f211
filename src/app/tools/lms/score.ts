/** A learner's score in a lesson. */
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import type { Progress } from '../../document/open/lesson-progress.ts';

/** From 0 to 1: right answers and solved tasks out of all. A lesson that has none counts once it is finished. */
export function scoreOf(lesson: Lesson, progress: Progress): number {
  const earned = earnedIn(lesson, progress);
  return earned.length === 0 ? Number(progress.finished) : earned.filter(Boolean).length / earned.length;
}

/** For each question and task, whether it has earned its point. */
export function earnedIn(lesson: Lesson, { right, tasks }: Progress): readonly boolean[] {
  return lesson.steps.flatMap(({ question, task }, step) => [
    ...(question === undefined ? [] : [right.includes(keyOfStep(lesson, step))]),
    ...(task === undefined ? [] : [tasks.includes(keyOfStep(lesson, step))]),
  ]);
}
