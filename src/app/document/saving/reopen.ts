/** Reopens a saved run in the workbench. */
import { ok, type Result } from '../../../core/base/result.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import type { LinkFailure } from '../../../core/scenario/link/read-link.ts';
import { newId } from '../../base/browser/new-id.ts';
import { keep, kept, OLD_DRAFTS } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { attachToRecord, keepRuns } from './autosave.ts';
import { placeOf } from './left-at.ts';
import { contentOfLink, readRun } from './run-text.ts';
import { findRun, keepRun, tryToRead } from './runs-database.ts';

/**
 * Reads the run with this id, or the most recently edited one. The result is a function that opens it, or its text and
 * problems. Returns a message if the database is unreadable, and undefined if there is no such run.
 */
export async function readSavedRun(
  id: string | undefined,
  at?: TrueTime,
): Promise<Result<() => void, LinkFailure> | string | undefined> {
  await keepRuns();
  const found = await tryToRead(() => migrateDrafts().then(() => findRun(id)));
  if (!found.ok) return found.error;
  const run = found.value;
  if (run === undefined) return undefined;
  const read = await readRun(run);
  if (!read.ok) return read;
  const { scenario, protocol } = read.value;
  return ok(() => {
    const left = at ?? placeOf(run.id).at ?? run.at;
    session.open(scenario, protocol, left);
    attachToRecord(run);
    if (left > scenario.duration) session.stop(left);
  });
}

/** Migrates drafts that older releases stored as links in localStorage. Each is removed only once it is saved. */
export async function migrateDrafts(): Promise<void> {
  for (const [age, key] of OLD_DRAFTS.entries()) {
    const link = kept(key);
    if (link === null) continue;
    const edited = Date.now() - OLD_DRAFTS.length + age;
    try {
      await keepRun({ ...(await contentOfLink(link)), id: newId(), version: VERSION, edited }, 0);
      keep(key, null);
    } catch {
      // Retry next time. A full database can still be read.
    }
  }
}
