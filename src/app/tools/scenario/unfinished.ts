/** Saves typed code that does not run yet, so that it survives a reload although it is in no scenario. */
import { readJson } from '../../../core/base/read-json.ts';
import { isRecord } from '../../../core/scenario/json/json-values.ts';
import { keep, kept } from '../../base/browser/storage.ts';

const KEY = 'lightcone.typed-code';
/** Unapplied scenario texts. Earlier releases kept code here too, and a tab outlives an update. */
export const TEXTS_KEY = 'lightcone.typed';

/** Saves `typed` as a draft on top of the current run's `code`. `undefined` clears the draft. */
export function saveCodeDraft(code: string, typed: string | undefined): void {
  keep(KEY, typed === undefined ? null : JSON.stringify({ code, typed }), 'sessionStorage');
}

/** This tab's draft on top of `code`, if there is one. */
export function codeDraftFor(code: string): string | undefined {
  migrateCodeDraft();
  const known = readDraft(KEY);
  return known?.code === code ? known.typed : undefined;
}

/** Migrates a draft stored by an earlier release. Call this before reading either key. */
export function migrateCodeDraft(): void {
  const older = readDraft(TEXTS_KEY);
  if (older === undefined) return;
  saveCodeDraft(older.code, older.typed);
  keep(TEXTS_KEY, null, 'sessionStorage');
}

function readDraft(key: string): { readonly code: string; readonly typed: string } | undefined {
  const json = readJson(kept(key, 'sessionStorage') ?? 'null');
  const { code, typed } = json.ok && isRecord(json.value) ? json.value : {};
  return typeof code === 'string' && typeof typed === 'string' ? { code, typed } : undefined;
}
