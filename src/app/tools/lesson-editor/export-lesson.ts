/**
 * Exports a lesson as text, as a standalone HTML page or as a SCORM package. Each function returns a status message.
 */

import * as strings from '#strings/lesson-editor.ts';
import { isLongerThan } from '../../../core/base/utf8.ts';
import { MAX_CODE_BYTES } from '../../../core/scenario/limits.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import { fileName, save } from '../../base/browser/download.ts';
import { packedName } from '../lessons/find-lesson.ts';
import { addressOf } from '../lessons/lesson-address.ts';
import { saveForLms } from '../lms/save-for-lms.ts';
import { labThatOpens } from '../lms/whole-lab.ts';
import { textOf } from './draft.ts';

export async function saveLessonText(lesson: Lesson): Promise<string> {
  save(`${fileName(lesson.title, 'lesson')}.lesson`, textOf(lesson), 'text/plain');
  return strings.lessonFileSaved;
}

export async function saveLessonPage(lesson: Lesson): Promise<string> {
  const address = await packedAddress(lesson);
  if (address === undefined) return TOO_LONG;
  const page = await labThatOpens(address);
  if (!page.ok) return page.error;
  save(`${fileName(lesson.title, 'lesson')}.html`, page.value, 'text/html');
  return strings.htmlFileSavedItOpens;
}

/** For an LMS such as Moodle or Canvas, which shows it in a frame and is told the score. */
export async function saveScormPackage(lesson: Lesson): Promise<string> {
  const address = await packedAddress(lesson);
  return address === undefined ? TOO_LONG : saveForLms(lesson.title, fileName(lesson.title, 'lesson'), address);
}

const TOO_LONG = strings.theLessonHasMoreThan(MAX_CODE_BYTES / 1024);

/** An address that encodes the whole lesson, or undefined if the lesson is too long. */
async function packedAddress(lesson: Lesson): Promise<string | undefined> {
  const text = textOf(lesson);
  return isLongerThan(text, MAX_CODE_BYTES) ? undefined : addressOf(await packedName(text));
}
