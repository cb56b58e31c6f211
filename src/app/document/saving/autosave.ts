/** Autosave: writes every edited run to the browser's database immediately. */

import { newId } from '../../base/browser/new-id.ts';
import { askToPersist } from '../../base/browser/persist.ts';
import { notSaved, writeWaiting } from '../../base/browser/storage.ts';
import { getOpen } from '../open/open.ts';
import { session } from '../session/session.ts';
import { contentOf, noteEdits, noteRecord, noteWork, type UnsavedRun, unsaved, type Work, workOf } from './edited.ts';
import { lockRun, unlockRun } from './run-lock.ts';
import { keepOrStash, recoverStashed, type SavedRun } from './runs-database.ts';

let writing: Promise<void> | undefined;

// Release the lock when another run opens, so that another tab can edit the previous one.
session.subscribe((now, before) => {
  if (now.opening !== before.opening) unlockRun();
});

/** While storage is full, saving is retried at this interval, because no event reports that space has been freed. */
const RETRY_MS = 2000;
let retry: ReturnType<typeof setInterval> | undefined;

function retryWhileFull(): void {
  const { local, database } = notSaved.getState();
  clearInterval(retry);
  if (local === 'full' || database === 'full') retry = setInterval(saveAgain, RETRY_MS);
}
notSaved.subscribe(retryWhileFull);
retryWhileFull();

/** Resolves when all edits so far have been written. */
export async function flushUnsavedRuns(): Promise<void> {
  if (unsaved.size > 0) writing ??= write();
  await writing;
}

/** Links the current run to the record that it was loaded from, so that edits update that record. */
export function attachToRecord(run: SavedRun): void {
  noteEdits(session.getState());
  noteRecord(session.getState(), run);
  const work = workOf(session.getState().lineage);
  void lockRun(run.id).then((hasLock) => Object.assign(work, { taken: !hasLock }));
}

/** Saves the current run even if it is unedited, for runs that could not be reopened otherwise. */
export function saveCurrentRun(): Promise<void> {
  noteEdits(session.getState());
  noteWork(session.getState());
  return flushUnsavedRuns();
}

/** Retries the writes that the browser refused, in case storage has been freed since. */
export async function saveAgain(): Promise<void> {
  await flushUnsavedRuns();
  await recoverStashed();
  writeWaiting();
}

/** Writes the latest state of each unsaved run in turn. */
async function write(): Promise<void> {
  try {
    for (let [next] = unsaved; next !== undefined; [next] = unsaved) {
      const [work, edit] = next;
      await writeOne(work, edit);
      // It may have been edited again meanwhile.
      if (unsaved.get(work) === edit) unsaved.delete(work);
    }
  } finally {
    writing = undefined;
  }
}

async function writeOne(work: Work, edit: UnsavedRun): Promise<void> {
  const { id } = work;
  // While we wait for the lock, the page may start closing and give the run a new id (`stashUnsaved`).
  const hasLock = (await lockRun(id)) || work.id !== id;
  const content = contentOf(work, edit);
  work.written = content.text;
  const run = await keepOrStash(
    hasLock ? content : { ...content, id: newId() },
    hasLock ? work.revision : 0,
    work.known,
  );
  const hasNewId = run.id !== work.id;
  Object.assign(work, { id: run.id, revision: run.revision, known: run.text, taken: false });
  if (hasNewId) await lockRun(run.id);
  noteEdits(session.getState());
  // Firefox shows a permission prompt for persistent storage. Do not ask while a visitor only edits the run of the
  // front page or of a topic, and has not renamed it.
  const page = getOpen().pageRun;
  if (page === undefined || page.scenario.title !== edit.scenario.title) void askToPersist();
}
