/** Limits how much of its run a step shows, so that it does not give away a later answer. */

import type { TimeSpan } from '../../../story/view/time-span.ts';
import { questionTimeOf } from '../../../teach/lesson/step-times.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { laterQuestion, whatIfChoice } from '../lessons/spotlight.ts';

/** The span whose moments are listed, or undefined for the whole run. A step with an empty range starts at 0. */
export function stepSpan(open: OpenLesson): TimeSpan | undefined {
  const { from, until } = open.stretch;
  if (until !== undefined) return { from: from < until ? from : 0, to: until };
  const asked = laterQuestionTime(open);
  return asked === undefined || asked < from || whatIfChoice(open) ? undefined : { from: 0, to: asked };
}

/** Whether the step plays up to a later question, whose answer its last caption would give away. */
export function reachesQuestion(open: OpenLesson): boolean {
  const { from, until = from } = open.stretch;
  return (laterQuestionTime(open) ?? Infinity) <= until;
}

function laterQuestionTime(open: OpenLesson): number | undefined {
  const later = laterQuestion(open);
  return later === undefined ? undefined : questionTimeOf(open.lesson, later);
}
