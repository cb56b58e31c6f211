/** The scenarios of a lesson's steps. Its protocols must be loaded. */
import { fail, type Result } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { loaded, protocolOf } from '../../../protocols/loading.ts';
import { problemText } from '../../../store/in-english.ts';
import { type NamedRun, namedRun } from '../../../story/names.ts';
import type { Lesson, RunSource } from '../../../teach/lesson/lesson.ts';
import { runTextAt, sourceText } from '../../../teach/lesson/step-run.ts';
import { galleryText } from './gallery-text.ts';

/** `source` replaces the step's run or, if it is an edit, is applied to it. */
export function stepScenario(
  lesson: Pick<Lesson, 'steps'>,
  step: number,
  source?: RunSource,
): Result<Scenario, string> {
  const own = runTextAt(lesson, step, galleryText);
  const text = own.ok && source !== undefined ? sourceText(source, own.value, galleryText) : own;
  if (!text.ok) return text;
  const scenario = parseText(text.value, loaded);
  return scenario.ok ? scenario : fail(scenario.error.map(problemText).join('; '));
}

/** The names in a step's picture, as plain data. */
export function stepNames(lesson: Pick<Lesson, 'steps'>, step: number): NamedRun {
  const scenario = stepScenario(lesson, step);
  if (!scenario.ok) return namedRun({}, []);
  return { protocol: { names: protocolOf(scenario.value)?.names ?? {} }, scenario: scenario.value };
}
