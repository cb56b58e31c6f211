/**
 * Resolves lesson addresses. `#/lesson/raft/electing-a-leader` opens a lesson, and a trailing `/3` its step with id 3.
 * `#/lesson/answers/…` contains a learner's answers, and `#/write…` opens the editor.
 */

import type { Problem } from '../../../core/base/result.ts';
import { isStepId, placeOfStep, stepIds } from '../../../teach/lesson/step-ids.ts';
import { findLesson, loadRunsOf, type Opening } from '../../tools/lessons/find-lesson.ts';
import { openLesson } from '../../tools/lessons/lessons.ts';
import { readAttempt } from '../../tools/lessons/saved-attempt.ts';

interface Redirect {
  readonly problems: readonly [];
  readonly instead: string;
}

export async function lessonAt(hash: string): Promise<Opening | Redirect> {
  if (!hash.startsWith('#/lesson/')) return (await import('../../tools/lesson-editor/open-draft.ts')).writingAt(hash);
  const [, , of = '', id = '', step = ''] = hash.split('/');
  if (of === 'answers') return answersAt(hash);
  const warnings: Problem[] = [];
  const found = await findLesson(`${of}/${id}`, (warning) => warnings.push(warning));
  if (!found.ok) return { problems: [], openLesson: () => found.error };
  const problems = await loadRunsOf(found.value.lesson);
  const wanted = isStepId(step) ? placeOfStep(stepIds(found.value.lesson), Number(step)) : undefined;
  const restoreAttempt = await readAttempt();
  const open = (): string | undefined => {
    const error = openLesson(found.value, wanted);
    if (error === undefined) restoreAttempt?.();
    return error;
  };
  return { problems, warnings, openLesson: open };
}

/** Adds a learner's answers to the class table, and redirects there. */
async function answersAt(hash: string): Promise<Redirect> {
  await (await import('../../tools/answers/collected.ts')).collect(hash);
  return { problems: [], instead: '#/grade' };
}
