/** The state of the map editor. Every change is checked against the limits and saved at once. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/courses.ts';
import { type Course, printCourse } from '../../../teach/course/course.ts';
import { parseCourse } from '../../../teach/course/parse-course.ts';
import { useListener } from '../../../views/ui/use-listener.ts';
import { findCourse } from './find-course.ts';
import { keyOf, saveOwnMap } from './own-maps.ts';

export interface Feedback {
  /** The status message. */
  readonly says?: string;
  /** The id of the element that gets the focus. */
  readonly focus?: string;
  readonly canUndo?: boolean;
}

/** Returns why the change was refused, if it was. */
export type Change = (next: Course, outcome?: Feedback) => string | undefined;

interface EditorState extends Feedback {
  readonly course: Course;
  /** The state that Undo restores. */
  readonly before?: Course;
}

export function useMapEditor(id: string, opened: Course): EditorState & { readonly change: Change } {
  const [state, setState] = useState<EditorState>({ course: opened });
  useEffect(() => {
    if (state.focus !== undefined) document.getElementById(state.focus)?.focus();
  }, [state]);
  useListener('storage', ({ key }) => {
    const found = key === keyOf(id) ? findCourse(`yours/${id}`) : undefined;
    if (found?.ok) setState({ course: found.value });
  });
  const change: Change = (next, outcome = {}) => {
    const checked = parseCourse(printCourse(next));
    if (!checked.ok) {
      const says = strings.notChanged(checked.error[0]?.message ?? '');
      setState({ course: state.course, says });
      return says;
    }
    saveOwnMap(id, next);
    setState({ ...outcome, course: next, ...(outcome.canUndo && { before: state.course }) });
    return undefined;
  };
  return { ...state, change };
}
