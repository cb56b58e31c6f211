/** Tells the learner when the course does not get the results. */
import * as strings from '#strings/lessons.ts';
import styles from './course-note.module.css';
import type { Connection } from './gradebook.ts';
import { useCourse } from './report-to-course.ts';

const NOTES: Readonly<Record<Connection, string>> = {
  connected: '',
  waiting: strings.waitingForTheCourse,
  review: strings.courseRecordsNoScore,
  failed: strings.courseHasNotSaved,
  unreachable: strings.noCourseCanBeReached,
};

export function CourseNote() {
  const connection = useCourse((state) => state.connection);
  return (
    <p aria-live="polite" className={styles.course} data-connection={connection}>
      {connection && NOTES[connection]}
    </p>
  );
}
