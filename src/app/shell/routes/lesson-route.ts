/**
 * Resolves lesson addresses. `#/lesson/raft/electing-a-leader` opens a lesson, and a trailing `/3` its step with id 3.
 * `#/lesson/answers/…` contains a learner's answers, and `#/write…` opens the editor.
 */

import type { Problem } from '../../../core/base/result.ts';
import { isStepId, placeOfStep, stepIds } from '../../../teach/lesson/step-ids.ts';
import { brokenPage, WORKBENCH } from '../../document/open/page.ts';
import { noteInput } from '../../document/session/input-notes.ts';
import { findLesson, loadRunsOf, type Opening } from '../../tools/lessons/find-lesson.ts';
import { openLesson } from '../../tools/lessons/lessons.ts';
import { readAttempt } from '../../tools/lessons/saved-attempt.ts';
import type { Route } from './route.ts';

export async function lessonRoute(hash: string): Promise<Route> {
  if (/^#\/lesson\/answers(?:\/|$)/.test(hash)) {
    await (await import('../../tools/class-answers/collected.ts')).collect(hash);
    return '#/grade';
  }
  const { problems, warnings = [], openLesson: open } = await lessonAt(hash);
  return () => {
    if (warnings.length > 0) noteInput({ warnings });
    const error = problems.length > 0 ? problems : open();
    return error === undefined ? WORKBENCH : brokenPage(hash, error);
  };
}

async function lessonAt(hash: string): Promise<Opening> {
  if (!hash.startsWith('#/lesson/')) return (await import('../../tools/lesson-editor/open-draft.ts')).writingAt(hash);
  const [, , of = '', id = '', step = ''] = hash.split('/');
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
