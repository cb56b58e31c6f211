/** The maps that come with the lab: the files `maps/NN-ID.course`, in the order of their numbers. */
import { valueOrThrow } from '../../core/base/result.ts';
import type { Course } from './course.ts';
import { parseCourse } from './parse-course.ts';

const files: Readonly<Record<string, string>> = import.meta.glob('./maps/*.course', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** By id. */
export const ourCourses: ReadonlyMap<string, Course> = new Map(
  Object.entries(files).map(([file, text]) => {
    const course = valueOrThrow(parseCourse(text), file);
    return [file.replace(/^.*\/\d+-|\.course$/g, ''), course];
  }),
);
