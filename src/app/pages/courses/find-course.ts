/** Resolves an address to a course map. */
import * as strings from '#strings/courses.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { quote } from '../../../core/base/sentences.ts';
import type { Course } from '../../../teach/course/course.ts';
import { unpackCourse } from '../../../teach/course/course-link.ts';
import { ourCourses } from '../../../teach/course/our-courses.ts';
import { parseCourse } from '../../../teach/course/parse-course.ts';
import { ownMapText } from './own-maps.ts';

export interface CoursePlace {
  /** `ddia`, `yours/ID`, or `v1/…` where the address holds the whole map. */
  readonly name: string;
  /** The ID of `yours/ID`. */
  readonly ownId: string | undefined;
  /** The number of a chapter, `edit`, or empty. */
  readonly part: string;
}

export function coursePlace(hash: string): CoursePlace {
  const [, name = '', ownId, part = ''] = /^#\/course\/(yours\/([^/]*)|v\d+\/[^/]*|[^/]*)\/?([^/]*)/.exec(hash) ?? [];
  return { name, ownId, part };
}

export function findCourse(name: string): Result<Course> {
  if (/^v\d+\//.test(name)) return unpackCourse(name);
  const ours = ourCourses.get(name);
  if (ours !== undefined) return ok(ours);
  if (!name.startsWith('yours/')) return fail([{ path: '', message: strings.noMapCalled(quote(name)) }]);
  const text = ownMapText(name.slice('yours/'.length));
  return text === undefined ? fail([{ path: '', message: strings.notInThisBrowser }]) : parseCourse(text);
}
