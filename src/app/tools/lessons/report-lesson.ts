/** Reports the learner's progress to the host, a course page or an LMS, and resumes from the host's record. */

import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { idOfStep } from '../../../teach/lesson/step-ids.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { mergeProgress, NO_PROGRESS, type Progress, parseProgress } from '../../document/open/lesson-progress.ts';
import { getOpen, showLesson, subscribeToOpen } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { reportToCourse } from '../lms/report-to-course.ts';
import { scoreOf } from '../lms/score.ts';
import { openLesson } from './lessons.ts';
import { progressKey } from './stored-progress.ts';

/** Follows the open lesson; the returned function stops it. The host stores `{ version, [lesson]: progress }`. */
export function reportLesson(): () => void {
  const opened = getOpen().lesson;
  if (opened === undefined) return () => {};
  const key = progressKey(opened.name);
  /** The progress that the host has. */
  let recorded: Progress | undefined;
  return reportToCourse({
    subscribe: subscribeToOpen,
    resume(state) {
      recorded = parseProgress(state[key]) ?? NO_PROGRESS;
      resumeFrom(recorded);
    },
    news() {
      const open = getOpen().lesson;
      if (open === undefined || open.progress === recorded) return undefined;
      recorded = open.progress;
      return { score: scoreOf(open.lesson, recorded), finished: recorded.finished, state: { [key]: recorded } };
    },
  });
}

/** Resumes from the host's record. Progress made in the meantime is merged in, but recorded answers win. */
function resumeFrom(saved: Progress): void {
  const open = getOpen().lesson;
  if (open === undefined || saved === NO_PROGRESS) return;
  const isUntouched = open.progress === NO_PROGRESS;
  const progress = isUntouched
    ? saved
    : { ...mergeProgress(saved, open.progress), step: idOfStep(open.lesson, open.step) - 1 };
  if (!isUntouched || !isSameScenario(open.scenario, session.getState().simulation.scenario))
    return showLesson({ ...open, progress });
  // An address that names a step opens that one.
  openLesson(open, /\/\d+$/.test(currentHash()) ? open.step : undefined, saved);
}
