/** The lasting ids by which links and saved progress name steps: the head's `step ids:`, or else 1, 2, 3, … */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Lesson } from './lesson.ts';

/** In the order of the steps. A step that the editor has added or duplicated gets the next free id. */
export function stepIds({ steps }: Pick<Lesson, 'steps'>): readonly number[] {
  const given = steps.map(({ stepId }) => stepId ?? 0);
  let highest = Math.max(...given);
  return given.map((id, place) => (id > 0 && given.indexOf(id) === place ? id : ++highest));
}

/** `place` counts from 0. */
export function idOfStep(lesson: Pick<Lesson, 'steps'>, place: number): number {
  return stepIds(lesson)[place] ?? place + 1;
}

/** From 0. An id that no step has counts as a step number. */
export function placeOfStep(ids: readonly number[], id: number): number {
  return ids.includes(id) ? ids.indexOf(id) : id - 1;
}

export function isStepId(text: string): boolean {
  return /^[1-9]\d{0,5}$/.test(text);
}

/** `list` is the value of `step ids:`. */
export function withStepIds(lesson: Lesson, list: string): Result<Lesson, string> {
  const ids = list.split(/[\s,]+/).filter((id) => id !== '');
  if (!ids.every(isStepId)) return fail('"step ids:" takes numbers from 1 to 999999, such as: 1, 2, 4, 3');
  if (ids.length !== lesson.steps.length)
    return fail(`"step ids:" needs one id for each step: ${lesson.steps.length}, not ${ids.length}`);
  const repeated = ids.find((id, place) => ids.indexOf(id) !== place);
  if (repeated !== undefined) return fail(`"step ids:" has ${repeated} twice`);
  return ok({ ...lesson, steps: lesson.steps.map((step, place) => ({ ...step, stepId: Number(ids[place]) })) });
}
