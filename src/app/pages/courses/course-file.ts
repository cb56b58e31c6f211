/** Opens and saves course map files. */
import * as strings from '#strings/courses.ts';
import { problemText } from '../../../store/in-english.ts';
import { readFile } from '../../../store/read-file.ts';
import { type Course, MAX_COURSE_BYTES, printCourse } from '../../../teach/course/course.ts';
import { packCourse } from '../../../teach/course/course-link.ts';
import { parseCourse } from '../../../teach/course/parse-course.ts';
import { save } from '../../base/browser/download.ts';
import { session } from '../../document/session/session.ts';

/** Opens the map by encoding it in the address. */
export async function openCourseFile(file: File): Promise<void> {
  // The file may be UTF-16, with two bytes per character.
  if (file.size > 2 * MAX_COURSE_BYTES + 2)
    return session.tell(strings.fileTooLong(file.name, MAX_COURSE_BYTES / 1024));
  const text = await readFile(file);
  if (!text.ok) return session.tell(text.error);
  const course = parseCourse(text.value);
  if (course.ok) location.assign(`#/course/${packCourse(course.value)}`);
  else session.tell(strings.fileNotOpened(file.name, course.error.slice(0, 1).map(problemText).join('')));
}

export function saveCourseFile(course: Course): void {
  const words = course.title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['course'];
  save(`${words.join('-')}.course`, printCourse(course), 'text/plain');
}
