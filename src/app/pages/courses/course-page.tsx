/** The page for `#/course/…`: a course map, its editor, or an error. */

import { useMemo } from 'react';
import * as strings from '#strings/courses.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { ProblemList } from '../../base/controls/alert.tsx';
import { CRUMBS } from '../../tools/site-search/course-names.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import styles from './course.module.css';
import { CourseMap } from './course-map.tsx';
import { coursePlace, findCourse } from './find-course.ts';

const CourseEditor = lazy(async () => (await import('./course-editor.tsx')).CourseEditor);

export function CoursePage({ hash }: { readonly hash: string }) {
  const place = useMemo(() => coursePlace(hash), [hash]);
  const found = useMemo(() => findCourse(place.name), [place]);
  if (!found.ok)
    return (
      <PageFrame title={strings.cannotOpenMap} crumbs={CRUMBS}>
        <div className={styles.head}>
          <h1>{strings.cannotOpenMap}</h1>
          <ProblemList problems={found.error} />
        </div>
      </PageFrame>
    );
  if (place.ownId !== undefined && place.part === 'edit')
    return <CourseEditor key={place.ownId} id={place.ownId} opened={found.value} />;
  return <CourseMap key={place.name} place={place} course={found.value} />;
}
