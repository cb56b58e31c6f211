/** The changes that the editor makes to a map. Positions count from 0. */
import { type Chapter, type Course, EMPTY_COURSE, type Item } from './course.ts';

export interface ItemPosition {
  readonly chapter: number;
  readonly item: number;
}

/** Lectures to start from: the chapters for which the lab has something. */
export function lecturesFrom({ title, chapters }: Course): Course {
  const taught = chapters.filter(({ items }) => items.length > 0).map((chapter) => ({ ...chapter, lacks: [] }));
  return withChapters({ ...EMPTY_COURSE, title }, taught);
}

export function addChapter(course: Course): Course {
  return withChapters(course, [...course.chapters, { number: 0, title: '', note: '', items: [], lacks: [] }]);
}

export function removeChapter(course: Course, at: number): Course {
  return withChapters(course, course.chapters.toSpliced(at, 1));
}

export function moveChapter(course: Course, from: number, to: number): Course {
  const moved = course.chapters.slice(from, from + 1);
  return withChapters(course, course.chapters.toSpliced(from, 1).toSpliced(to, 0, ...moved));
}

export function changeChapter(course: Course, at: number, change: Partial<Chapter>): Course {
  return { ...course, chapters: course.chapters.map((one, index) => (index === at ? { ...one, ...change } : one)) };
}

function insertItems(course: Course, { chapter, item }: ItemPosition, added: readonly Item[]): Course {
  return changeChapter(course, chapter, { items: itemsOf(course, chapter).toSpliced(item, 0, ...added) });
}

export function removeItem(course: Course, { chapter, item }: ItemPosition): Course {
  return changeChapter(course, chapter, { items: itemsOf(course, chapter).toSpliced(item, 1) });
}

export function moveItem(course: Course, from: ItemPosition, to: ItemPosition): Course {
  return insertItems(removeItem(course, from), to, itemsOf(course, from.chapter).slice(from.item, from.item + 1));
}

/** One step up or down, past the end of a chapter into the next. undefined: the map ends there. */
export function stepFrom(course: Course, { chapter, item }: ItemPosition, step: -1 | 1): ItemPosition | undefined {
  if (itemsOf(course, chapter)[item + step] !== undefined) return { chapter, item: item + step };
  const next = course.chapters[chapter + step];
  return next && { chapter: chapter + step, item: step === 1 ? 0 : next.items.length };
}

function itemsOf(course: Course, chapter: number): readonly Item[] {
  return course.chapters[chapter]?.items ?? [];
}

function withChapters(course: Course, chapters: readonly Chapter[]): Course {
  return { ...course, chapters: chapters.map((chapter, index) => ({ ...chapter, number: index + 1 })) };
}
