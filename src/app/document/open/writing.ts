/** The lesson that is being written in this tab. The editor stays open across reloads and runs. */
import { keep, kept } from '../../base/browser/storage.ts';

/** The prefix of addresses that open the lesson editor. */
export const LESSON_EDITOR_ADDRESS = '#/write';
const KEY = 'lightcone.writing';

/** The lesson's id among the saved runs; null: none is being written. */
export function rememberedDraft(): string | null {
  return kept(KEY, 'sessionStorage');
}

export function rememberDraft(id: string | null): void {
  keep(KEY, id, 'sessionStorage');
}
