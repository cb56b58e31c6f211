/** The text of a file that was dropped on the page or opened in it. */

import * as strings from '#strings/notices.ts';
import { fail, type Result } from '../core/base/result.ts';
import { fileText, lineNotInUtf8 } from '../interop/file-text.ts';
import { inEnglish } from './in-english.ts';
import { noteNotUtf8 } from './not-utf8.ts';

/** A worker gets the page's `noteNotUtf8` through Comlink, which makes it asynchronous. */
export type NoteNotUtf8 = (name: string, line: number) => void | Promise<void>;

/**
 * Reads a file as text. An error message names the file. The caller must either check the size first, or pass `count`
 * to read only that many bytes.
 */
export async function readFile(
  file: File,
  count?: number,
  note: NoteNotUtf8 = noteNotUtf8,
): Promise<Result<string, string>> {
  try {
    const bytes = new Uint8Array(await (count === undefined ? file : file.slice(0, count)).arrayBuffer());
    const text = fileText(bytes);
    if (!text.ok) return fail(inEnglish(`${file.name} ${text.error}`));
    const line = count === undefined ? lineNotInUtf8(bytes, text.value) : undefined;
    if (line !== undefined) await note(file.name, line);
    return text;
  } catch (error) {
    return fail(cannotBeRead(file, error));
  }
}

export function cannotBeRead(file: File, error: unknown): string {
  return strings.cannotBeRead(file.name, error instanceof Error ? error.message : String(error));
}
