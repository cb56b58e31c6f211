/** The scenarios of a lesson's steps. Its protocols must be loaded. */

import { fail, type Result } from '../../../core/base/result.ts';
import { problemText } from '../../../store/in-english.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { type NamedRun, namedRun } from '../../../story/names.ts';
import type { Lesson, RunSource } from '../../../teach/lesson/lesson.ts';
import { runTextAt, sourceText } from '../../../teach/lesson/step-run.ts';
import { parseSubject } from '../../document/catalog/read-subject.ts';
import { galleryText } from './gallery-text.ts';

/** `source` replaces the step's run or, if it is an edit, is applied to it. */
export function stepScenario(lesson: Pick<Lesson, 'steps'>, step: number, source?: RunSource): Result<Subject, string> {
  const own = runTextAt(lesson, step, galleryText);
  const text = own.ok && source !== undefined ? sourceText(source, own.value, galleryText) : own;
  if (!text.ok) return text;
  const read = parseSubject(text.value);
  return read.ok ? read : fail(read.error.map(problemText).join('; '));
}

/** The names in a step's picture, as plain data. */
export function stepNames(lesson: Pick<Lesson, 'steps'>, step: number): NamedRun {
  const read = stepScenario(lesson, step);
  if (!read.ok) return namedRun({}, []);
  const { names = {}, englishNames = {} } = read.value.protocol;
  return { protocol: { names, englishNames }, scenario: read.value.scenario };
}
