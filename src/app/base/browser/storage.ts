import { createStore } from 'zustand/vanilla';
import { askToPersist } from './persist.ts';

/** `sessionStorage` belongs to one tab and survives its reloads. */
type Storage = 'localStorage' | 'sessionStorage';

/** `blocked`: a tab of an earlier release holds the database open. */
type Refusal = 'full' | 'blocked' | 'not available';

export class BlockedError extends Error {}

/** Why the browser has refused some of the user's work: `localStorage` or the database of runs, and either of them. */
export const notSaved = createStore<Partial<Record<'local' | 'database' | 'reason', Refusal | undefined>>>(() => ({}));

/** Without an `error`, all work has been written there. */
export function noteRefusal(where: 'local' | 'database', error?: unknown): void {
  const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
  const other = error instanceof BlockedError ? 'blocked' : 'not available';
  const refusal = error === undefined ? undefined : isFull ? 'full' : other;
  if (notSaved.getState()[where] === refusal) return;
  const now = { ...notSaved.getState(), [where]: refusal };
  notSaved.setState({ ...now, reason: now.local ?? now.database });
}

interface Waiting {
  /** What storage held when `changes` were last applied to it. */
  base: string | null;
  value: string | null;
  readonly changes: readonly (() => string)[];
  readonly rescue: WorkOptions['rescue'];
}

/** By key: work that `localStorage` has refused. The page reads it from here, so it is shown and exported. */
const waiting = new Map<string, Waiting>();

/** Reads browser storage. It may be forbidden, as in private windows and frames: then nothing throws. */
export function kept(key: string, where: Storage = 'localStorage'): string | null {
  const stored = read(key, where);
  const work = where === 'localStorage' ? waiting.get(key) : undefined;
  if (work === undefined) return stored;
  if (work.base !== stored) {
    // Another tab has written meanwhile. Each change reads the result of the one before.
    Object.assign(work, { base: stored, value: stored });
    for (const change of work.changes) work.value = change();
    if (stored !== null) work.rescue?.(stored);
  }
  return work.value;
}

function read(key: string, where: Storage): string | null {
  try {
    return globalThis[where].getItem(key);
  } catch {
    return null;
  }
}

/** Writes a setting, whose loss needs no warning. `null` removes any key. Returns whether it worked. */
export function keep(key: string, value: string | null, where: Storage = 'localStorage'): boolean {
  try {
    if (value === null) globalThis[where].removeItem(key);
    else globalThis[where].setItem(key, value);
    return true;
  } catch {
    return false;
  } finally {
    if (value === null && where === 'localStorage' && waiting.size > 0) {
      waiting.delete(key);
      writeWaiting();
    }
  }
}

interface WorkOptions {
  /** False: the user has made nothing yet that is worth the browser's question about persistent storage. */
  readonly asks?: boolean;
  /** Gets the value of another tab that a refused write is about to replace. */
  readonly rescue?: (theirs: string) => void;
}

/**
 * Writes the user's work to `localStorage`, and returns whether that worked. If not, the page warns and tries again
 * later. A function may read the key to make the new value, and runs again if another tab has written that meanwhile.
 */
export function keepWork(
  key: string,
  work: string | (() => string),
  { asks = true, rescue }: WorkOptions = {},
): boolean {
  const value = typeof work === 'string' ? work : work();
  const changes = typeof work === 'string' ? [() => work] : [...(waiting.get(key)?.changes ?? []), work];
  waiting.set(key, { base: read(key, 'localStorage'), value, changes, rescue });
  writeWaiting();
  if (asks) void askToPersist();
  return isStored(key);
}

export function isStored(key: string): boolean {
  return !waiting.has(key);
}

export function writeWaiting(): void {
  let refusal: unknown;
  for (const key of waiting.keys()) {
    try {
      localStorage.setItem(key, kept(key) ?? '');
      waiting.delete(key);
    } catch (error) {
      refusal = error;
    }
  }
  noteRefusal('local', refusal);
}

/** Calls back when another page may have changed storage. The returned function stops that. */
export function watchStorage(onChange: () => void): () => void {
  // A page in the back/forward cache may miss `storage`.
  const events = ['storage', 'pageshow'];
  for (const event of events) addEventListener(event, onChange);
  return () => {
    for (const event of events) removeEventListener(event, onChange);
  };
}

/**
 * A JSON value in storage. Its version is the end of its key, `lightcone.place.v1`, so an older page in another tab
 * never overwrites a format that it cannot read (docs/dev/stored-formats.md).
 */
export interface StoredFormat {
  /** Releases before the first version used this key as it is. */
  readonly key: string;
  readonly version: number;
  readonly where?: Storage;
}

/** undefined: missing or damaged. It falls back to the unversioned key, whose format is version 1. */
export function readStored({ key, version, where }: StoredFormat): unknown {
  return keptJson(`${key}.v${version}`, where) ?? keptJson(key, where);
}

export function writeStored({ key, version, where }: StoredFormat, value: unknown): boolean {
  return keep(`${key}.v${version}`, JSON.stringify(value), where);
}

/** `keepWork` for a JSON value. */
export function writeWork({ key, version }: StoredFormat, change: () => unknown, options?: WorkOptions): boolean {
  return keepWork(`${key}.v${version}`, () => JSON.stringify(change()), options);
}

export function removeStored({ key, version, where }: StoredFormat): void {
  for (const name of [`${key}.v${version}`, key]) keep(name, null, where);
}

/** undefined: missing, or not JSON. */
export function keptJson(key: string, where?: Storage): unknown {
  try {
    return JSON.parse(kept(key, where) ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}

/** The name of the database of runs, and the keys that held drafts before it existed. */
export const RUNS = 'lightcone';
export const OLD_DRAFTS = ['lightcone.draft.earlier', 'lightcone.draft'] as const;
/** The key prefix of runs that have not reached the database: their page closed first, or the database refused them. */
export const UNSAVED_PREFIX = 'lightcone.unkept.';

export const DRAFT_PREFIX = 'lightcone.unfinished.';
/** The key prefix of the places at which runs were left. */
export const PLACE_PREFIX = 'lightcone.at.';

export function unsavedKeys(): readonly string[] {
  return storedKeys().filter((key) => key.startsWith(UNSAVED_PREFIX));
}

export function storedKeys(): readonly string[] {
  try {
    return [...new Set([...Object.keys(localStorage), ...waiting.keys()])];
  } catch {
    return [...waiting.keys()];
  }
}

/** Whether there may be saved runs. Unlike a read, this does not create the database. */
export async function mayHaveRuns(): Promise<boolean> {
  if (unsavedKeys().length > 0 || OLD_DRAFTS.some((key) => kept(key) !== null)) return true;
  try {
    return (await withTimeout(indexedDB.databases())).some(({ name }) => name === RUNS);
  } catch {
    return false;
  }
}

/** The database timeout. A hung database must not block the page, but one on a busy machine may take seconds. */
const DATABASE_TIMEOUT_MS = 10_000;

/** Rejects like any other failure of the database if the answer takes too long. */
export function withTimeout<Value>(answer: Promise<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new DOMException('no answer', 'TimeoutError')), DATABASE_TIMEOUT_MS);
    void answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

export const PROGRESS_KEY = 'lightcone.lessons.v1';
/** Where releases stored progress in lessons before it had a version. It is read and never written. */
export const OLD_PROGRESS_KEY = 'lightcone.lessons';
