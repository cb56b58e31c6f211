/** Where the playhead stands in a step. */
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Lesson } from './lesson.ts';

/** Without `at`, a step that has no run of its own begins where the one before ended. */
export function startOf(lesson: Pick<Lesson, 'steps'>, step: number): TrueTime {
  const { look, run } = lesson.steps[step] ?? {};
  if (look?.at !== undefined || run !== undefined || step <= 0) return look?.at ?? 0;
  return lesson.steps[step - 1]?.look.until ?? questionTimeOf(lesson, step - 1);
}

/** Where the run waits for the answer. */
export function questionTimeOf(lesson: Pick<Lesson, 'steps'>, step: number): TrueTime {
  return lesson.steps[step]?.look.askAt ?? startOf(lesson, step);
}

/** Where a lesson first asks about its first run. */
export function firstQuestionAt(lesson: Pick<Lesson, 'steps'>): TrueTime | undefined {
  for (const [index, { run, question }] of lesson.steps.entries()) {
    if (index > 0 && run !== undefined) break;
    if (question !== undefined) return questionTimeOf(lesson, index);
  }
  return undefined;
}
