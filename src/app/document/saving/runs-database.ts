/** The IndexedDB database of saved runs. A write is complete only when it is on disk. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import * as strings from '#strings/shell.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { isLesson } from '../../../teach/lesson/is-lesson.ts';
import { newId } from '../../base/browser/new-id.ts';
import { askToPersist } from '../../base/browser/persist.ts';
import { keep, keptJson, RUNS, unsavedKeys, withTimeout } from '../../base/browser/storage.ts';
import { getOpen } from '../open/open.ts';
import { isFromPage } from './run-id.ts';

export interface SavedRun {
  readonly id: string;
  readonly title: string;
  /** A scenario or a lesson. It may not parse. */
  readonly text: string;
  /** The version of that text, as in links. */
  readonly version: number;
  /** The playhead's position, in µs. */
  readonly at: number;
  /** When it was edited last, ms since 1970. */
  readonly edited: number;
  /** Counts writes, for optimistic concurrency: a writer with a stale revision must not overwrite the record. */
  readonly revision: number;
}

export type Content = Omit<SavedRun, 'revision'>;

/** Beyond this, the oldest runs are deleted. Those that began on a page are counted apart. */
export const MAX_RUNS = 100;

interface Schema extends DBSchema {
  runs: { key: string; value: SavedRun; indexes: { edited: number } };
}

let opened: Promise<IDBPDatabase<Schema>> | undefined;

/** The cached connection. It is reopened after a failure, because storage may have become available again. */
function database(): Promise<IDBPDatabase<Schema>> {
  const forget = () => {
    opened = undefined;
  };
  opened ??= withTimeout(openRuns(forget));
  opened.catch(forget);
  return opened;
}

async function openRuns(forget: () => void): Promise<IDBPDatabase<Schema>> {
  const runs = await openDB<Schema>(RUNS, 1, {
    upgrade: (fresh, _, __, transaction) => {
      handled(transaction);
      fresh.createObjectStore('runs', { keyPath: 'id' }).createIndex('edited', 'edited');
    },
    blocking: (_, __, event) => {
      (event.target as IDBDatabase).close(); // a newer version is waiting to upgrade in another tab
      forget();
    },
    terminated: forget,
  });
  // If recovery fails, retry next time. The existing runs can still be read.
  await recoverStashed(runs).catch(() => {});
  return runs;
}

/** As `stashUnsaved` writes it. */
type Stashed = SavedRun & { readonly written?: string };

/** Imports runs that were stashed in localStorage because their page closed before they were saved. */
async function recoverStashed(runs: IDBPDatabase<Schema>): Promise<void> {
  const names = unsavedKeys();
  // Another tab may be recovering them too.
  const stashed = names.flatMap((name) => (keptJson(name) as Stashed | undefined) ?? []);
  if (stashed.length === 0) return;
  const { store, done } = writingTo(runs);
  for (const { written, ...run } of stashed) {
    const saved = await store.get(run.id);
    // The original write may have succeeded after all.
    if (saved?.text === run.text) continue;
    const isOwnWrite = saved !== undefined && saved.text === written;
    await put(store, run, isOwnWrite ? saved.revision : run.revision);
  }
  await done;
  for (const name of names) keep(name, null);
}

/** Runs `read` with a timeout. An unreadable database gives an error, so that it is not mistaken for an empty one. */
export async function tryToRead<Value>(read: () => Promise<Value>): Promise<Result<Value, string>> {
  return withTimeout(read()).then(ok, () => fail(strings.savedWorkCannotBeRead));
}

/** Newest first. */
export async function allRuns(): Promise<readonly SavedRun[]> {
  return (await withTimeout((await reading()).index('edited').getAll())).reverse();
}

/** The record with this id or, without an id, the most recently edited run. */
export async function findRun(id: string | undefined): Promise<SavedRun | undefined> {
  const store = await reading();
  if (id !== undefined) return withTimeout(store.get(id));
  let latest = await withTimeout(store.index('edited').openCursor(null, 'prev'));
  while (latest !== null && isLesson(latest.value.text)) latest = await latest.continue();
  return latest?.value;
}

/** Saves content based on revision `seen` (0 for a new run). If another tab has written since, saves a copy. */
export async function keepRun(content: Content, seen: number): Promise<SavedRun> {
  const { store, done } = await writing();
  const before = await store.count();
  const run = await put(store, content, seen);
  if (before >= MAX_RUNS && (await store.count()) > before) await evictOldest(store, isFromPage(run));
  await done;
  // Firefox prompts, which is too much for a visitor's first press on the front page or a topic.
  if (getOpen().pageRun === undefined) void askToPersist();
  return run;
}

async function put(store: Store, content: Content, seen: number): Promise<SavedRun> {
  const existing = await store.get(content.id);
  // A closing page may still write content that `recoverStashed` has already saved.
  if (existing?.text === content.text && existing.revision !== seen) return existing;
  const id = existing === undefined || existing.revision === seen ? content.id : newId();
  const run = { ...content, id, revision: seen + 1 };
  await store.put(run);
  return run;
}

/**
 * Imports runs unchanged, skipping duplicates. It never evicts a saved run, which may be the only copy, while an
 * imported run is still in its file.
 */
export async function addRuns(runs: readonly SavedRun[]): Promise<{ added: number; withoutRoom: number }> {
  const { store, done } = await writing();
  const room = {
    page: MAX_RUNS - (await countedRuns(store, true)).length,
    other: MAX_RUNS - (await countedRuns(store, false)).length,
  };
  let [added, withoutRoom] = [0, 0];
  for (const run of runs) {
    const existing = await store.get(run.id);
    if (existing?.text === run.text) continue;
    const kept = existing === undefined ? run : { ...run, id: newId() };
    if (!isLesson(run.text) && room[isFromPage(kept) ? 'page' : 'other']-- <= 0) {
      withoutRoom += 1;
      continue;
    }
    await store.put(kept);
    added += 1;
  }
  await done;
  return { added, withoutRoom };
}

export async function deleteRun(id: string): Promise<void> {
  const { store, done } = await writing();
  await store.delete(id);
  await done;
}

async function reading() {
  return handled((await database()).transaction('runs')).store;
}

async function writing() {
  const transaction = writingTo(await database());
  // A frozen tab may block the transaction. Probe it first, so that nothing is written after a timeout.
  await withTimeout(transaction.store.count());
  return transaction;
}

/** With strict durability, the transaction completes only when the data is on disk. */
function writingTo(runs: IDBPDatabase<Schema>) {
  return handled(runs.transaction('runs', 'readwrite', { durability: 'strict' }));
}

/** A failed request rejects `done` too, but its caller has the error already and never awaits that. */
function handled<Transaction extends { readonly done: Promise<void> }>(transaction: Transaction): Transaction {
  transaction.done.catch(() => {});
  return transaction;
}

type Store = ReturnType<typeof writingTo>['store'];

/** The runs that count towards `MAX_RUNS`, oldest first. Lessons take hours to write, so they are never evicted. */
async function countedRuns(store: Store, areFromPages: boolean): Promise<readonly SavedRun[]> {
  return (await store.index('edited').getAll()).filter(
    (run) => !isLesson(run.text) && isFromPage(run) === areFromPages,
  );
}

async function evictOldest(store: Store, areFromPages: boolean): Promise<void> {
  await Promise.all((await countedRuns(store, areFromPages)).slice(0, -MAX_RUNS).map(({ id }) => store.delete(id)));
}
