/** The IndexedDB database of saved runs. A write is complete only when it is on disk. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import * as strings from '#strings/shell.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { isLesson } from '../../../teach/lesson/is-lesson.ts';
import { newId } from '../../base/browser/new-id.ts';
import {
  BlockedError,
  keep,
  kept,
  noteRefusal,
  notSaved,
  OLD_DRAFTS,
  PLACE_PREFIX,
  RUNS,
  withTimeout,
} from '../../base/browser/storage.ts';
import {
  asCopy,
  type Content,
  type SavedRun,
  type Stashed,
  stash,
  stashedRuns,
  stashOf,
  unstash,
  withoutStash,
} from './stash.ts';

export type { Content, SavedRun };

interface Schema extends DBSchema {
  runs: { key: string; value: SavedRun; indexes: { edited: number } };
}

/**
 * Version 2 has the same records as version 1. It only locks out tabs of old releases, which ask for version 1 and
 * would delete all but the newest 100 runs.
 */
const DATABASE_VERSION = 2;

let opened: Promise<IDBPDatabase<Schema>> | undefined;
let migrated = Promise.resolve();

/** The cached connection. It is reopened after a failure, because storage may have become available again. */
function database(): Promise<IDBPDatabase<Schema>> {
  const forget = () => {
    opened = undefined;
  };
  opened ??= withTimeout(openRuns(forget));
  opened.catch((error) => error instanceof BlockedError || forget());
  return opened;
}

/**
 * Fails at once if another tab blocks the upgrade. Stashed runs are saved as soon as that tab closes its connection.
 */
async function openRuns(forget: () => void): Promise<IDBPDatabase<Schema>> {
  const blocked = Promise.withResolvers<never>();
  const opening = openDB<Schema>(RUNS, DATABASE_VERSION, {
    upgrade: (runs, oldVersion, _, transaction) => {
      withHandledRejection(transaction);
      if (oldVersion === 0) runs.createObjectStore('runs', { keyPath: 'id' }).createIndex('edited', 'edited');
    },
    blocked: () => {
      const error = new BlockedError();
      noteRefusal('database', error);
      blocked.reject(error);
      const resume = (runs?: IDBPDatabase<Schema>) => {
        opened = runs && Promise.resolve(runs);
        return recoverStashed();
      };
      void opening.then(resume, () => resume());
    },
    blocking: (_, __, event) => {
      (event.target as IDBDatabase).close(); // a newer version is waiting to upgrade in another tab
      forget();
    },
    terminated: forget,
  });
  return Promise.race([opening, blocked.promise]);
}

/** Moves stashed runs into the database. If a write fails, that run stays in the stash and the page shows a warning. */
export async function recoverStashed(): Promise<void> {
  let refusal: unknown;
  for (const run of stashedRuns()) {
    try {
      await recover(run);
    } catch (error) {
      refusal = error;
    }
  }
  noteRefusal('database', refusal);
}

async function recover(stashed: Stashed): Promise<void> {
  const { store, done } = await beginWrite();
  const saved = await store.get(stashed.id);
  // Another tab may be recovering it too, or still editing it.
  if (stashOf(stashed.id)?.text !== stashed.text) return;
  const isOutdated =
    saved !== undefined && saved.text !== stashed.text && !mayReplace(saved, stashed.revision, stashed.written);
  if (isOutdated) unstash(stashed.id);
  const run = isOutdated ? stash(asCopy(stashed), undefined) : stashed;
  // The original write may have succeeded after all.
  if (saved?.text !== run.text)
    await store.put({ ...withoutStash(run), revision: (isOutdated ? 0 : (saved ?? run).revision) + 1 });
  await done;
  if (stashOf(run.id)?.text === run.text) unstash(run.id);
}

function mayReplace(saved: SavedRun, baseRevision: number, baseText: string | undefined): boolean {
  return saved.revision === baseRevision || saved.text === baseText;
}

/** Runs `read` with a timeout. An unreadable database gives an error, so that it is not mistaken for an empty one. */
export async function tryToRead<Value>(read: () => Promise<Value>): Promise<Result<Value, string>> {
  return withTimeout(read()).then(ok, () => fail(strings.savedWorkCannotBeRead));
}

/** All saved runs, including stashed ones, newest first. */
export async function allRuns(): Promise<readonly SavedRun[]> {
  const saved = await withTimeout((await storeForReading()).index('edited').getAll());
  const byId = new Map([...saved, ...stashedRuns().map(withoutStash)].map((run) => [run.id, run]));
  return [...byId.values()].reverse().sort((a, b) => b.edited - a.edited);
}

export async function savedIds(): Promise<ReadonlySet<string>> {
  const saved = await withTimeout((await storeForReading()).getAllKeys());
  return new Set([...saved, ...stashedRuns().map(({ id }) => id)]);
}

/** The record with this id or, without an id, the most recently edited run. */
export async function findRun(id: string | undefined): Promise<SavedRun | undefined> {
  if (id === undefined) return latestRun(({ text }) => !isLesson(text));
  const saved = await withTimeout((await storeForReading()).get(id));
  const stashed = stashOf(id);
  return stashed === undefined ? saved : withoutStash(stashed);
}

export async function latestRun(fits = (_: SavedRun): boolean => true): Promise<SavedRun | undefined> {
  let latest = await withTimeout((await storeForReading()).index('edited').openCursor(null, 'prev'));
  while (latest !== null && !fits(latest.value)) latest = await latest.continue();
  const runs = [...stashedRuns().map(withoutStash).filter(fits), ...(latest === null ? [] : [latest.value])];
  return runs.sort((a, b) => b.edited - a.edited)[0];
}

/**
 * Saves `content`, an edit of the record that had `baseRevision` (0 for a new run) and `baseText`. If another tab has
 * changed or deleted the record since, saves a copy instead.
 */
export async function saveRunRecord(content: Content, baseRevision: number, baseText?: string): Promise<SavedRun> {
  const { store, done } = await beginWrite();
  const saved = await store.get(content.id);
  const keepsId = saved === undefined ? baseRevision === 0 : mayReplace(saved, baseRevision, baseText);
  // A closing page may still write content that `recoverStashed` has already saved.
  const isAlreadySaved = saved?.text === content.text && saved.revision !== baseRevision;
  const run = isAlreadySaved
    ? saved
    : { ...content, id: keepsId ? content.id : newId(), revision: (saved?.revision ?? 0) + 1 };
  if (!isAlreadySaved) await store.put(run);
  await done;
  const stashed = stashOf(content.id)?.text;
  if (stashed !== undefined && (stashed === baseText || stashed === content.text)) unstash(content.id);
  return run;
}

/** Like `saveRunRecord`, but if the write fails, the run goes to the stash and the page shows a warning. */
export async function keepOrStash(
  content: Content,
  baseRevision: number,
  baseText: string | undefined,
): Promise<SavedRun> {
  try {
    const run = await saveRunRecord(content, baseRevision, baseText);
    if (notSaved.getState().database !== undefined) await recoverStashed();
    return run;
  } catch (error) {
    noteRefusal('database', error);
    return withoutStash(stash({ ...content, revision: baseRevision, written: baseText }, baseText));
  }
}

/**
 * Imports runs in one transaction, and returns how many were added. It never overwrites a saved run, and skips a run
 * whose text is already saved.
 */
export async function addRuns(runs: readonly SavedRun[]): Promise<number> {
  const { store, done } = await beginWrite();
  const existing = new Map([...(await store.getAll()), ...stashedRuns()].map(({ id, text }) => [id, text]));
  const texts = new Set(existing.values());
  let added = 0;
  for (const run of runs) {
    if (texts.has(run.text)) continue;
    const id = existing.has(run.id) ? newId() : run.id;
    await store.put({ ...run, id });
    existing.set(id, run.text);
    texts.add(run.text);
    added += 1;
  }
  await done;
  return added;
}

/** Only the user deletes runs. */
export async function deleteRun(id: string): Promise<void> {
  const { store, done } = await beginWrite();
  await store.delete(id);
  await done;
  unstash(id);
  keep(`${PLACE_PREFIX}${id}.v1`, null);
}

async function storeForReading() {
  const runs = await database();
  if (OLD_DRAFTS.some((key) => kept(key) !== null)) {
    // Migrate one call at a time. Otherwise two concurrent reads would both save the old drafts.
    migrated = migrated.then(migrateDrafts);
    await migrated;
  }
  if (stashedRuns().length > 0) await recoverStashed();
  return withHandledRejection(runs.transaction('runs')).store;
}

/** The first release stored drafts as links in localStorage. Each is removed only once it is saved. */
async function migrateDrafts(): Promise<void> {
  for (const [age, key] of OLD_DRAFTS.entries()) {
    const link = kept(key);
    if (link === null) continue;
    const edited = Date.now() - OLD_DRAFTS.length + age;
    try {
      const { contentOfLink } = await import('./run-text.ts');
      await saveRunRecord({ ...(await contentOfLink(link)), id: newId(), version: VERSION, edited }, 0);
      keep(key, null);
    } catch {
      // Retry next time. A full database can still be read.
    }
  }
}

/** With strict durability, the transaction completes only when the data is on disk. */
async function beginWrite() {
  const transaction = withHandledRejection(
    (await database()).transaction('runs', 'readwrite', { durability: 'strict' }),
  );
  // A frozen tab may block the transaction. Probe it first, so that nothing is written after a timeout.
  await withTimeout(transaction.store.count());
  return transaction;
}

/**
 * Prevents an unhandled rejection. A failed request also rejects `done`, but its caller has already received the error
 * and never awaits `done`.
 */
function withHandledRejection<Transaction extends { readonly done: Promise<void> }>(
  transaction: Transaction,
): Transaction {
  transaction.done.catch(() => {});
  return transaction;
}
