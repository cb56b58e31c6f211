/** A phone shows one picture at a time. */
import { expect, it } from 'vitest';
import { stepScenario } from '../../../src/app/tools/lessons/step-scenario.ts';
import { loadAll } from '../../../src/protocols/loading.ts';
import { viewsOfStep } from '../../../src/teach/lesson/figures-of-step.ts';
import { ourLessons } from '../../../src/teach/lesson/our-lessons.ts';

it('a step speaks of the timeline only if a phone shows it', async () => {
  await loadAll();
  const speaking = ourLessons.flatMap(({ name, lesson }) =>
    lesson.steps.flatMap(({ text, question, task }, step) =>
      /timeline/i.test(JSON.stringify([text, question, task?.goal])) ? [{ name, lesson, step }] : [],
    ),
  );
  const without = speaking.filter(
    ({ lesson, step }) => viewsOfStep(lesson, step, stepScenario(lesson, step).value, true).pane !== 'timeline',
  );
  expect(speaking).not.toEqual([]);
  expect(without.map(({ name, step }) => `${name}, step ${step + 1}`)).toEqual([]);
});
