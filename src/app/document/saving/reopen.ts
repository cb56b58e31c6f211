/** Reopens a saved run in the workbench. */
import { ok, type Result } from '../../../core/base/result.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { LinkFailure } from '../../../core/scenario/link/read-link.ts';
import { session } from '../session/session.ts';
import { attachToRecord, flushUnsavedRuns } from './autosave.ts';
import { placeOf } from './left-at.ts';
import { readRun } from './run-text.ts';
import { findRun, tryToRead } from './runs-database.ts';

/**
 * Reads the run with this id, or the most recently edited one. The result is a function that opens it, or its text and
 * problems. Returns a message if the database is unreadable, and undefined if there is no such run.
 */
export async function readSavedRun(
  id: string | undefined,
  at?: TrueTime,
): Promise<Result<() => void, LinkFailure> | string | undefined> {
  await flushUnsavedRuns();
  const found = await tryToRead(() => findRun(id));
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
