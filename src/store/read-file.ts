/** The text of a file that was dropped on the page or opened in it. */

import * as strings from '#strings/notices.ts';
import { decodeText } from '../core/base/decode-text.ts';
import { fail, type Result } from '../core/base/result.ts';
import { inEnglish } from './in-english.ts';

/** A failure is a message that names the file. The caller checks the size first. */
export async function readFile(file: File): Promise<Result<string, string>> {
  try {
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    return text.ok ? text : fail(inEnglish(`${file.name} ${text.error}`));
  } catch (error) {
    return fail(strings.cannotBeRead(file.name, error instanceof Error ? error.message : String(error)));
  }
}

/** The same for the first `bytes` of a file; without them, for all of it. */
export function readBeginning(file: File, bytes = file.size): Promise<Result<string, string>> {
  return readFile(bytes < file.size ? new File([file.slice(0, bytes)], file.name) : file);
}
