/** Renames a saved run. The name is the scenario's title, so new links include it. */

import { rename } from '#strings/notices.ts';
import { MAX_TITLE_LENGTH } from '../../../core/scenario/limits.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { editTitle } from '../../../store/name-edits.ts';
import { renamed } from '../../../story/origin.ts';
import { getOpen } from '../open/open.ts';
import { session } from '../session/session.ts';
import { flushUnsavedRuns } from './autosave.ts';
import { readRun } from './run-text.ts';
import { findRun, keepOrStash } from './runs-database.ts';

export async function renameRun(id: string, wanted: string): Promise<void> {
  const title = wanted.slice(0, MAX_TITLE_LENGTH);
  if (id === getOpen().savedId) {
    editTitle(session, title, rename);
    return flushUnsavedRuns();
  }
  const run = await findRun(id);
  if (run === undefined) return;
  const read = await readRun(run);
  // Leave the text unchanged if it does not parse.
  const text = read.ok ? printCommented(renamed(read.value, title), read.value.protocol) : run.text;
  await keepOrStash({ ...run, title, text }, run.revision, run.text);
}
