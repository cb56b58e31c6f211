/** The editor for a user's course map. */
import * as strings from '#strings/courses.ts';
import type { Course } from '../../../teach/course/course.ts';
import { addChapter } from '../../../teach/course/edit-course.ts';
import controls from '../../../views/ui/controls.module.css';
import { CRUMBS } from '../../tools/site-search/course-names.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import { ChapterEditor, titleId } from './chapter-editor.tsx';
import page from './course.module.css';
import styles from './course-editor.module.css';
import { NoteField, TitleField } from './map-fields.tsx';
import { isSaved } from './own-maps.ts';
import { ShareButton } from './share-course.tsx';
import { useMapEditor } from './use-map-editor.ts';

export function CourseEditor({ id, opened }: { readonly id: string; readonly opened: Course }) {
  const { course, change, says, before } = useMapEditor(id, opened);
  return (
    <PageFrame title={strings.editYourMap} crumbs={CRUMBS}>
      <div className={styles.editor}>
        <div className={page.head}>
          <h1>{strings.editYourMap}</h1>
          {isSaved(id) ? (
            <p className={page.by}>{strings.savedInThisBrowser}</p>
          ) : (
            <p className={controls.error} role="alert">
              {strings.notSaved}
            </p>
          )}
        </div>
        <TitleField
          label={strings.courseTitle}
          value={course.title}
          onChange={(title) => change({ ...course, title })}
        />
        <TitleField label={strings.teacherAndTerm} value={course.by} onChange={(by) => change({ ...course, by })} />
        <NoteField label={strings.courseNote} value={course.note} onChange={(note) => change({ ...course, note })} />
        {course.chapters.map((chapter, at) => (
          <ChapterEditor key={chapter.number} course={course} chapter={chapter} at={at} change={change} />
        ))}
        <div className={`${controls.row} ${styles.bar}`}>
          <button
            id="add-chapter"
            type="button"
            className={controls.button}
            onClick={() => change(addChapter(course), { focus: titleId(course.chapters.length) })}
          >
            {course.unit === 'chapter' ? strings.addAChapter : strings.addALecture}
          </button>
          <a className={controls.button} href={`#/course/yours/${id}`}>
            {strings.viewMap}
          </a>
          <ShareButton course={course} />
          <span role="status">{says}</span>
          {before !== undefined && (
            <button
              type="button"
              className={controls.button}
              onClick={() => change(before, { says: strings.restored, focus: 'add-chapter' })}
            >
              {strings.undo}
            </button>
          )}
        </div>
      </div>
    </PageFrame>
  );
}
