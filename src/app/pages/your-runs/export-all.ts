/** "Export all": everything that is stored now, with what the browser has refused to store. */
import { fileLacksOlderRuns } from '#strings/your-runs.ts';
import { save } from '../../base/browser/download.ts';
import { allDrafts } from '../../base/browser/drafts.ts';
import { flushUnsavedRuns } from '../../document/saving/autosave.ts';
import { allRuns, tryToRead } from '../../document/saving/runs-database.ts';
import { stashedRuns, withoutStash } from '../../document/saving/stash.ts';
import { session } from '../../document/session/session.ts';
import { allOwnMaps } from '../courses/own-maps.ts';
import { allProgress } from './all-progress.ts';
import { runsFile } from './runs-file.ts';

export async function exportAll(): Promise<void> {
  save(`lightcone-runs-${new Date().toISOString().slice(0, 10)}.json`, await allWork(), 'application/json');
}

export async function allWork(): Promise<string> {
  await flushUnsavedRuns();
  const read = await tryToRead(allRuns);
  if (!read.ok) session.tell(fileLacksOlderRuns);
  const runs = read.ok ? read.value : stashedRuns().map(withoutStash);
  return runsFile({ runs, maps: allOwnMaps(), progress: allProgress(), drafts: allDrafts() });
}
