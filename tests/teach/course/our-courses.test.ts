/** The lab's own maps name only what the lab has, and count progress by lesson. */
import { describe, expect, it } from 'vitest';
import { NO_PROGRESS } from '../../../src/app/document/open/lesson-progress.ts';
import { countLessons, detailsOf } from '../../../src/app/pages/courses/item-details.ts';
import { progressKey } from '../../../src/app/tools/lessons/stored-progress.ts';
import { packCode } from '../../../src/core/scenario/link/packing.ts';
import type { Chapter, Item } from '../../../src/teach/course/course.ts';
import { ourCourses } from '../../../src/teach/course/our-courses.ts';
import { ourLessons } from '../../../src/teach/lesson/our-lessons.ts';
import { printLesson } from '../../../src/teach/lesson/print-lesson.ts';

describe('the lab’s maps', () => {
  it('keep their addresses', () => {
    expect([...ourCourses.keys()]).toEqual(expect.arrayContaining(['ddia', 'ddia-2', 'uds', 'mit', 'cambridge']));
  });

  it.each([...ourCourses])('%s says its year, and names only what the lab has', (_, { by, chapters }) => {
    expect(by).toMatch(/20\d\d/);
    expect(chapters.flatMap(({ items }) => items).filter((item) => detailsOf(item) === undefined)).toEqual([]);
  });
});

describe('progress in a map', () => {
  const chapter = (...items: Item[]): Chapter => ({ number: 1, title: '', note: '', items, lacks: [] });
  const finished = { ...NO_PROGRESS, finished: true };
  const raft: Item = { kind: 'topic', name: 'raft' };
  const election: Item = { kind: 'lesson', name: 'raft/electing-a-leader' };

  it('counts the lessons of a topic, each once, or only those that the chapter names', () => {
    const progress = new Map([[election.name, finished]]);
    const all = ourLessons.filter(({ protocol }) => protocol === 'raft').length;
    expect(countLessons([chapter(raft), chapter(election)], progress)).toEqual({ finished: 1, all });
    expect(countLessons([chapter(raft, election)], progress)).toEqual({ finished: 1, all: 1 });
  });

  it('counts a lesson that the map holds, and leaves out what cannot be opened', () => {
    const [name = ''] = ourLessons.slice(0, 1).map(({ lesson }) => `v1/${packCode(printLesson(lesson))}`);
    const lessons = [name, name.slice(0, 50), 'raft/none'].map((one): Item => ({ kind: 'lesson', name: one }));
    expect(countLessons([chapter(...lessons)], new Map([[progressKey(name), finished]]))).toEqual({
      finished: 1,
      all: 1,
    });
  });
});
