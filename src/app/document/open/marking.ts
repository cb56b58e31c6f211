/** Says where a run can be marked, and opens the editor of its moment. */

import { EMBEDDED } from '../../base/browser/embed.ts';
import { session } from '../session/session.ts';
import { openPopover } from '../session/ui.ts';
import { getOpen, showsRun, useOpen } from './open.ts';

/** Marks are for authors, so a lesson and a frame do not offer them. */
export function useCanMark(): boolean {
  return useOpen(canMark);
}

export function canMark(open: ReturnType<typeof getOpen>): boolean {
  return !EMBEDDED && showsRun(open) && open.lesson === undefined;
}

export function editSentence(): void {
  const sentence = document.querySelector('[data-sentence="moment"]');
  if (sentence === null || !canMark(getOpen())) return;
  session.pause();
  openPopover({ kind: 'moment' }, sentence.getBoundingClientRect());
}
