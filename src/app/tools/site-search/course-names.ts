/** Display names for a course map and its parts. */
import * as strings from '#strings/courses.ts';
import type { Course, Item } from '../../../teach/course/course.ts';

export const CRUMBS = [{ title: strings.courses, address: '#/courses' }];

/** `Chapter 8`, `Lecture 3` */
export function numbered(unit: Course['unit'], number: number): string {
  return unit === 'chapter' ? strings.chapterNumber(number) : strings.lectureNumber(number);
}

/** `DDIA · Chapter 8` */
export function chapterName(course: Course, number: number): string {
  return `${course.short || courseTitle(course)} · ${numbered(course.unit, number)}`;
}

export function courseTitle({ title }: Course): string {
  return title.trim() || strings.untitledMap;
}

export function kindName({ kind }: Item): string {
  return { topic: strings.topic, lesson: strings.lesson, run: strings.run, failure: strings.famousFailure }[kind];
}
