/** A lesson in a frame reports its score to the page around it. */
import { type ReactNode, useEffect } from 'react';
import { reportLesson } from '../../tools/lessons/report-lesson.ts';

export function EmbeddedLesson({ children }: { readonly children: ReactNode }) {
  useEffect(reportLesson, []);
  return children;
}
