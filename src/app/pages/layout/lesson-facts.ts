/** A lesson's length, the learner's progress, and the next lesson, for the topic pages. */

import * as strings from '#strings/gallery.ts';
import type { LessonContents } from '../../../teach/contents.ts';
import type { Level } from '../../../teach/lesson/lesson.ts';
import { placeOfStep } from '../../../teach/lesson/step-ids.ts';
import type { Progress } from '../../document/open/lesson-progress.ts';

/** By the lesson's name. */
export type AllProgress = ReadonlyMap<string, Progress>;

export const LEVEL_TITLES: Readonly<Record<Level, string>> = {
  'first steps': strings.firstSteps,
  'going deeper': strings.goingDeeper,
  advanced: strings.advanced,
};

/** An estimate for reading and watching a step, and as much again for its question or task. */
const SECONDS_PER_STEP = 40;

export function minutesOf({ asks }: Pick<LessonContents, 'asks'>): number {
  return Math.ceil(((asks.length + asks.filter((key) => key !== null).length) * SECONDS_PER_STEP) / 60);
}

/** The lesson after the last one that was finished; at the end of the path, the first that was left out. */
export function nextLesson(lessons: readonly LessonContents[], progress: AllProgress): LessonContents | undefined {
  const isFinished = ({ name }: LessonContents) => progress.get(name)?.finished === true;
  return lessons[lessons.findLastIndex(isFinished) + 1] ?? lessons.find((one) => !isFinished(one));
}

/** Its length, and how far the learner has come. */
export function lessonFacts(lesson: Pick<LessonContents, 'name' | 'asks' | 'stepIds'>, progress: AllProgress): string {
  const length = strings.lessonLength(lesson.asks.length, minutesOf(lesson));
  const own = progress.get(lesson.name);
  const reached = own === undefined ? '' : progressText(lesson, own);
  return reached === '' ? length : `${length} · ${reached}`;
}

function progressText(
  { asks, stepIds = [] }: Pick<LessonContents, 'asks' | 'stepIds'>,
  { step, finished, answers, tasks, shown }: Progress,
): string {
  const asked = asks.filter((key) => key !== null);
  const done = asked.filter((key) => key in answers || [...tasks, ...shown].includes(key));
  const place = placeOfStep(stepIds, step + 1);
  if (!finished) return place > 0 ? strings.atStep(place + 1) : '';
  return done.length < asked.length ? strings.readOfQuestionsAnswered(done.length, asked.length) : strings.finished;
}
