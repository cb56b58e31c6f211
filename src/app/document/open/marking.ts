/** Says where a run can be marked, and opens the editor of its moment. */

import { EMBEDDED } from '../../base/browser/embed.ts';
import { session } from '../session/session.ts';
import { openPopover } from '../session/ui.ts';
import { getOpen, useOpen } from './open.ts';

/** Marks are for authors, so only the workbench's own run offers them. */
export function useCanMark(): boolean {
  return useOpen(canMark);
}

export function canMark({ page, lesson }: ReturnType<typeof getOpen>): boolean {
  return !EMBEDDED && page.kind === 'workbench' && lesson === undefined;
}

export function editSentence(): void {
  const sentence = document.querySelector('[data-sentence="moment"]');
  if (sentence === null || !canMark(getOpen())) return;
  session.play(false);
  // At the right edge it covers the inspector, and leaves the picture in view.
  openPopover({ kind: 'moment' }, { x: innerWidth, y: sentence.getBoundingClientRect().bottom, width: 0, height: 0 });
}
