/** Detects whether the lesson may be embedded in a course page or an LMS. */
import { EMBEDDED } from '../../base/browser/embed.ts';
import { findScormApi } from './scorm.ts';

/** In a course only the host's record counts, because this browser's progress may belong to another learner. */
export function isInCourse(): boolean {
  return EMBEDDED && (window.parent !== window || findScormApi(window) !== undefined);
}
