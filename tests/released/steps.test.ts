/** A released step keeps its id. If this fails after a step was added or moved, write `step ids:` (docs/lessons.md). */
import { expect, it } from 'vitest';
import { present } from '../../src/core/base/assert.ts';
import { ourLessons } from '../../src/teach/lesson/our-lessons.ts';
import { stepIds } from '../../src/teach/lesson/step-ids.ts';
import { released } from './released.ts';

const lessons = Object.entries<string[]>(JSON.parse(released('32509217/lesson-steps.json')));

/** The share of words that two texts have in common. A step may be reworded, so it is recognized by this. */
function similarity(a: string, b: string): number {
  const count = (text: string) => new Set(text.toLowerCase().match(/\w+/g)).size;
  return (count(a) + count(b)) / count(`${a} ${b}`) - 1;
}

it.each(lessons)('each number names the same step of %s as in 32509217', (name, texts) => {
  const { lesson } = present(
    ourLessons.find((one) => one.name === name),
    name,
  );
  const today = lesson.steps.map(({ text, question, task }) => [text, question?.question, task?.goal].join(' '));
  const ids = texts.map((old) => {
    const scores = today.map((text) => similarity(old, text));
    return stepIds(lesson)[scores.indexOf(Math.max(...scores))];
  });
  expect(ids).toEqual(texts.map((_, place) => place + 1));
});
