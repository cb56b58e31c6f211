import { describe, expect, it } from 'vitest';
import { NO_PROGRESS } from '../../../../src/app/document/open/lesson-progress.ts';
import { lessonFacts, nextLesson } from '../../../../src/app/pages/layout/lesson-facts.ts';
import type { LessonContents } from '../../../../src/teach/contents.ts';

const lessons = ['a', 'b', 'c'].map((name) => ({ name, asks: [null, 1, 2, null] }) as unknown as LessonContents);
const finished = (...names: string[]) => new Map(names.map((name) => [name, { ...NO_PROGRESS, finished: true }]));

describe('the next lesson', () => {
  it.each([
    [[], 'a'],
    [['b'], 'c'],
    [['a', 'c'], 'b'],
    [['a', 'b', 'c'], undefined],
  ])('after %j is %s', (done, next) => {
    expect(nextLesson(lessons, finished(...done))?.name).toBe(next);
  });
});

describe('what is said of a lesson', () => {
  it.each([
    [{}, ''],
    [{ step: 2 }, ' · at step 3'],
    [{ finished: true, answers: { 1: 'a' } }, ' · read, 1 of 2 questions answered'],
    [{ finished: true, answers: { 1: 'a' }, tasks: [2] }, ' · ✓ finished'],
  ])('is its length, and the progress %j', (progress, words) => {
    const all = new Map([['a', { ...NO_PROGRESS, ...progress }]]);
    expect(lessonFacts(lessons[0] as LessonContents, all)).toBe(`4 steps, about 4 min${words}`);
  });
});
