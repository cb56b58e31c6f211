/** Plays a run on a topic, a failure or the front page, with the reader's edits after a reload or Back. */

import { EMBEDDED } from '../../base/browser/embed.ts';
import { writeAddress } from '../open/current-run.ts';
import { getOpen, openPageRun, type PageRun } from '../open/open.ts';
import { scrollPositions } from '../open/trail.ts';

/** Only the first run after a navigation gives way to saved edits. These wait at their playhead. */
export function playOnPage(run: PageRun): 'fresh' | 'edited' {
  const { page, pageRun, ownAddress } = getOpen();
  const openEdits = pageRun === undefined ? page.openEdits : undefined;
  openPageRun(run);
  openEdits?.();
  if (!EMBEDDED) writeAddress();
  if (run.address !== undefined) scrollPositions.set(run.address, scrollPositions.get(ownAddress) ?? 0);
  return openEdits === undefined ? 'fresh' : 'edited';
}
