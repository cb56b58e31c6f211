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
 * Version 2 has the records of version 1. Releases that deleted the oldest runs beyond 100 ask for version 1, so their
 * tabs can no longer open the database.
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

/** While another tab blocks the new version, this fails at once. Waiting runs are saved as soon as that tab lets go. */
async function openRuns(forget: () => void): Promise<IDBPDatabase<Schema>> {
  const blocked = Promise.withResolvers<never>();
  const opening = openDB<Schema>(RUNS, DATABASE_VERSION, {
    upgrade: (runs, oldVersion, _, transaction) => {
      handled(transaction);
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

/** Moves stashed runs into the database. Those that it refuses stay, and the page warns. */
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
  const { store, done } = await writing();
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

function mayReplace(saved: SavedRun, seen: number, known: string | undefined): boolean {
  return saved.revision === seen || saved.text === known;
}

/** Runs `read` with a timeout. An unreadable database gives an error, so that it is not mistaken for an empty one. */
export async function tryToRead<Value>(read: () => Promise<Value>): Promise<Result<Value, string>> {
  return withTimeout(read()).then(ok, () => fail(strings.savedWorkCannotBeRead));
}

/** Newest first, with those that wait in the stash. */
export async function allRuns(): Promise<readonly SavedRun[]> {
  const saved = await withTimeout((await reading()).index('edited').getAll());
  const byId = new Map([...saved, ...stashedRuns().map(withoutStash)].map((run) => [run.id, run]));
  return [...byId.values()].reverse().sort((a, b) => b.edited - a.edited);
}

export async function savedIds(): Promise<ReadonlySet<string>> {
  const saved = await withTimeout((await reading()).getAllKeys());
  return new Set([...saved, ...stashedRuns().map(({ id }) => id)]);
}

/** The record with this id or, without an id, the most recently edited run. */
export async function findRun(id: string | undefined): Promise<SavedRun | undefined> {
  if (id === undefined) return latestRun(({ text }) => !isLesson(text));
  const saved = await withTimeout((await reading()).get(id));
  const stashed = stashOf(id);
  return stashed === undefined ? saved : withoutStash(stashed);
}

export async function latestRun(fits = (_: SavedRun): boolean => true): Promise<SavedRun | undefined> {
  let latest = await withTimeout((await reading()).index('edited').openCursor(null, 'prev'));
  while (latest !== null && !fits(latest.value)) latest = await latest.continue();
  const runs = [...stashedRuns().map(withoutStash).filter(fits), ...(latest === null ? [] : [latest.value])];
  return runs.sort((a, b) => b.edited - a.edited)[0];
}

/**
 * Saves content based on revision `seen` (0 for a new run), whose text was `known`. If another tab has changed or
 * deleted the record since, saves a copy.
 */
export async function keepRun(content: Content, seen: number, known?: string): Promise<SavedRun> {
  const { store, done } = await writing();
  const saved = await store.get(content.id);
  const isOwn = saved === undefined ? seen === 0 : mayReplace(saved, seen, known);
  // A closing page may still write content that `recoverStashed` has already saved.
  const isThere = saved?.text === content.text && saved.revision !== seen;
  const run = isThere ? saved : { ...content, id: isOwn ? content.id : newId(), revision: (saved?.revision ?? 0) + 1 };
  if (!isThere) await store.put(run);
  await done;
  const stashed = stashOf(content.id)?.text;
  if (stashed !== undefined && (stashed === known || stashed === content.text)) unstash(content.id);
  return run;
}

/** Like `keepRun`, but what the database refuses goes to the stash, and the page warns. */
export async function keepOrStash(content: Content, seen: number, known: string | undefined): Promise<SavedRun> {
  try {
    const run = await keepRun(content, seen, known);
    if (notSaved.getState().database !== undefined) await recoverStashed();
    return run;
  } catch (error) {
    noteRefusal('database', error);
    return withoutStash(stash({ ...content, revision: seen, written: known }, known));
  }
}

/** Imports all of the runs or none, replaces no saved one, and adds none that is here already. Returns how many it added. */
export async function addRuns(runs: readonly SavedRun[]): Promise<number> {
  const { store, done } = await writing();
  const here = new Map([...(await store.getAll()), ...stashedRuns()].map(({ id, text }) => [id, text]));
  const texts = new Set(here.values());
  let added = 0;
  for (const run of runs) {
    if (texts.has(run.text)) continue;
    const id = here.has(run.id) ? newId() : run.id;
    await store.put({ ...run, id });
    here.set(id, run.text);
    texts.add(run.text);
    added += 1;
  }
  await done;
  return added;
}

/** Only the user deletes runs. */
export async function deleteRun(id: string): Promise<void> {
  const { store, done } = await writing();
  await store.delete(id);
  await done;
  unstash(id);
  keep(`${PLACE_PREFIX}${id}.v1`, null);
}

async function reading() {
  const runs = await database();
  if (OLD_DRAFTS.some((key) => kept(key) !== null)) {
    // One at a time, or two reads would both save them.
    migrated = migrated.then(migrateDrafts);
    await migrated;
  }
  if (stashedRuns().length > 0) await recoverStashed();
  return handled(runs.transaction('runs')).store;
}

/** The first release stored drafts as links in localStorage. Each is removed only once it is saved. */
async function migrateDrafts(): Promise<void> {
  for (const [age, key] of OLD_DRAFTS.entries()) {
    const link = kept(key);
    if (link === null) continue;
    const edited = Date.now() - OLD_DRAFTS.length + age;
    try {
      const { contentOfLink } = await import('./run-text.ts');
      await keepRun({ ...(await contentOfLink(link)), id: newId(), version: VERSION, edited }, 0);
      keep(key, null);
    } catch {
      // Retry next time. A full database can still be read.
    }
  }
}

/** With strict durability, the transaction completes only when the data is on disk. */
async function writing() {
  const transaction = handled((await database()).transaction('runs', 'readwrite', { durability: 'strict' }));
  // A frozen tab may block the transaction. Probe it first, so that nothing is written after a timeout.
  await withTimeout(transaction.store.count());
  return transaction;
}

/** A failed request rejects `done` too, but its caller has the error already and never awaits that. */
function handled<Transaction extends { readonly done: Promise<void> }>(transaction: Transaction): Transaction {
  transaction.done.catch(() => {});
  return transaction;
}
