/** The entries of unfinished answers. The tab keeps them over a reload, Back, and a look at another question. */

import * as v from 'valibot';
import { readStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';

const DRAFTS: StoredFormat = { key: 'lightcone.practice-drafts', version: 1, where: 'sessionStorage' };
/** More than the questions of a homework. Beyond it, the oldest drafts are dropped. */
export const MAX_DRAFTS = 200;

const schema = v.fallback(v.array(v.tuple([v.string(), v.array(v.string())])), []);

/** By question, the latest last. Where storage is forbidden, they last as long as the page. */
const drafts = new Map<string, readonly string[]>(v.parse(schema, readStored(DRAFTS)));

export function readDraft(key: string): readonly string[] {
  return drafts.get(key) ?? [];
}

/** Without entries, the draft is removed. */
export function keepDraft(key: string, entries: readonly string[]): void {
  drafts.delete(key);
  if (entries.length > 0) drafts.set(key, entries);
  writeStored(DRAFTS, [...drafts].slice(-MAX_DRAFTS));
}
