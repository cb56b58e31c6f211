/** The sheets that a teacher has collected. All tabs share them, because each link in a mail opens a new one. */

import * as v from 'valibot';
import { type AnswerSheet, checkedSheetSchema, sheetKey } from '../../../teach/answers/sheet-schema.ts';
import { readStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';

const COLLECTED: StoredFormat = { key: 'lightcone.collected', version: 1 };
/** In characters. Some browsers store only 2.5 million for a site, and other work needs room too. */
const MAX_STORED_LENGTH = 1_000_000;

const entrySchema = v.object({
  sheet: checkedSheetSchema,
  /** Of homework. Its grades are stored, because checking a whole class takes minutes. */
  isChecked: v.optional(v.boolean()),
});

export type Entry = v.InferOutput<typeof entrySchema>;

/** All entries, while storage has no room for them. */
let unsaved: readonly Entry[] | undefined;

/** Damaged entries are skipped. */
export function readEntries(): readonly Entry[] {
  const stored = unsaved ?? readStored(COLLECTED);
  return Array.isArray(stored) ? stored.filter((one) => v.is(entrySchema, one)) : [];
}

export function writeEntries(entries: readonly Entry[]): boolean {
  const isSaved = JSON.stringify(entries).length <= MAX_STORED_LENGTH && writeStored(COLLECTED, entries);
  unsaved = isSaved ? undefined : entries;
  return isSaved;
}

export function areEntriesSaved(): boolean {
  return unsaved === undefined;
}

/** A sheet that is there already keeps its place, and is checked again. */
export function addSheets(sheets: readonly AnswerSheet[]): boolean {
  const all = [...readEntries(), ...sheets.map((sheet) => ({ sheet }))];
  return writeEntries([...new Map(all.map((entry) => [sheetKey(entry.sheet), entry])).values()]);
}
