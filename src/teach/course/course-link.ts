/** A whole map as the part of an address after `#/course/`. */
import { fail, type Result } from '../../core/base/result.ts';
import { packCode } from '../../core/scenario/link/packing.ts';
import { unpackCode } from '../../core/scenario/link/unpacking.ts';
import { type Course, MAX_COURSE_BYTES, printCourse } from './course.ts';
import { parseCourse } from './parse-course.ts';

/** `v1/…` */
export function packCourse(course: Course): string {
  return `v1/${packCode(printCourse(course))}`;
}

export function unpackCourse(name: string): Result<Course> {
  const [version, packed = ''] = name.split('/');
  const refuse = (message: string) => fail([{ path: '', message }]);
  if (version !== 'v1') return refuse('this link was made by a newer Lightcone');
  const text = unpackCode(packed, MAX_COURSE_BYTES);
  if (text.ok) return parseCourse(text.value);
  return refuse(
    text.error === 'damaged'
      ? 'the link was cut short or changed: ask for the whole link, or for a file'
      : `the map is longer than ${MAX_COURSE_BYTES / 1024} KiB`,
  );
}
