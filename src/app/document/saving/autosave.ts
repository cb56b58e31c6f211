/** Autosave: writes every edited run to the browser's database immediately. */

import { newId } from '../../base/browser/new-id.ts';
import { keep, UNSAVED_PREFIX } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { useUi } from '../session/ui.ts';
import { contentOf, noteEdits, noteRecord, noteWork, type UnsavedRun, unsaved, type Work, workOf } from './edited.ts';
import { lockRun, unlockRun } from './run-lock.ts';
import { keepRun } from './runs-database.ts';

let writing: Promise<void> | undefined;

// Release the lock when another run opens, so that another tab can edit the previous one.
session.subscribe((now, before) => {
  if (now.opening !== before.opening) unlockRun();
});

/** Resolves when all edits so far have been written. */
export async function keepRuns(): Promise<void> {
  if (unsaved.size > 0) writing ??= write();
  await writing;
}

/** Links the current run to the record that it was loaded from, so that edits update that record. */
export function attachToRecord(id: string, revision: number): void {
  noteEdits(session.getState());
  noteRecord(session.getState(), id, revision);
  const work = workOf(session.getState().lineage);
  void lockRun(id).then((hasLock) => Object.assign(work, { taken: !hasLock }));
}

/** Saves the current run even if it is unedited, for runs that could not be reopened otherwise. */
export function saveCurrentRun(): Promise<void> {
  noteEdits(session.getState());
  noteWork(session.getState());
  return keepRuns();
}

/** Writes the latest state of each unsaved run in turn. A failed write is retried on the next edit. */
async function write(): Promise<void> {
  try {
    for (let [next] = unsaved; next !== undefined; [next] = unsaved) {
      const [work, edit] = next;
      await writeOne(work, edit);
      // It may have been edited again meanwhile.
      if (unsaved.get(work) === edit) unsaved.delete(work);
    }
    useUi.setState({ notKept: undefined });
  } catch (error) {
    const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
    useUi.setState({ notKept: isFull ? 'full' : 'not available' });
  }
  writing = undefined;
}

async function writeOne(work: Work, edit: UnsavedRun): Promise<void> {
  const hasLock = await lockRun(work.id);
  const content = contentOf(work, edit);
  work.written = content.text;
  const run = await keepRun(hasLock ? content : { ...content, id: newId() }, hasLock ? work.revision : 0);
  // A closing page may have stashed a later edit meanwhile.
  if (unsaved.get(work) === edit) keep(`${UNSAVED_PREFIX}${work.id}`, null);
  const renamed = run.id !== work.id;
  Object.assign(work, { id: run.id, revision: run.revision, taken: false });
  if (renamed) await lockRun(run.id);
  noteEdits(session.getState());
}
