/** Reads the text of a file that is named on the command line. The name `-` stands for standard input. */
import { createReadStream, statSync } from 'node:fs';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { fileText, lineNotInUtf8 } from '../../interop/file-text.ts';
import { MAX_PLAIN_LOG_BYTES } from '../../interop/logs/plain/plain-log.ts';
import type { ScenarioFile } from '../../interop/pictures/carried-run.ts';
import { MAX_PICTURE_BYTES, readPicture } from '../../interop/pictures/read-picture.ts';
import { type RecognizedFile, recognizeFile } from '../../interop/recognize-file.ts';
import { messageOf } from '../api/input-error.ts';
import { warn } from './stderr.ts';

export const STDIN = '-';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Standard input can be read only once, but an error message may need its beginning again. */
let stdinBytes: Buffer | undefined;

/** How messages refer to the file. */
export function nameOf(path: string): string {
  return path === STDIN ? 'standard input' : path;
}

/** A failure is a sentence that names the file. */
export function readFile(path: string, maxBytes: number): Promise<Result<string, string>> {
  return named(path, async () => {
    const bytes = path !== STDIN && statSync(path).size > maxBytes ? undefined : await readBytes(path, maxBytes + 1);
    return bytes !== undefined && bytes.length <= maxBytes ? wholeText(path, bytes) : tooLarge(maxBytes);
  });
}

/** Like `readFile`, but also accepts a picture with an embedded run. Pictures have their own size limit. */
export function readScenarioFile(path: string, maxBytes: number): Promise<Result<ScenarioFile, string>> {
  return named(path, async () => {
    const bytes = await readBytes(path, Math.max(maxBytes, MAX_PICTURE_BYTES) + 1);
    const carried = readPicture(bytes);
    if (carried !== undefined) return carried;
    const text = bytes.length <= maxBytes ? wholeText(path, bytes) : tooLarge(maxBytes);
    return text.ok ? ok({ text: text.value }) : text;
  });
}

/** The JSON objects that shards have printed, as texts. `cat *.json` may have joined several in one file. */
export async function readResults(path: string, maxBytes: number): Promise<Result<readonly string[], string>> {
  const text = await readFile(path, maxBytes);
  return text.ok ? ok(text.value.split(/\n(?=\{)/).flatMap((part) => part.trim() || [])) : text;
}

/** The first `count` bytes of a file, as text. It rejects files that cannot be read twice, such as named pipes. */
export function readBeginning(path: string, count: number): Promise<Result<string, string>> {
  return named(path, async () => {
    // A named pipe cannot be read a second time.
    if (path !== STDIN && !statSync(path).isFile()) return fail('is not a regular file');
    return fileText(await readBytes(path, count));
  });
}

/** Detects the kind of a file. It rejects files that cannot be read twice, such as named pipes. */
export function recognize(path: string): Promise<Result<RecognizedFile, string>> {
  return named(path, async () => {
    if (path !== STDIN && !statSync(path).isFile()) return fail('is not a regular file');
    // Standard input can be read only once, so buffer as much as any later read may need.
    if (path === STDIN) await readBytes(path, MAX_PLAIN_LOG_BYTES + 1);
    return recognizeFile(path, (count) => readBytes(path, count));
  });
}

function wholeText(path: string, bytes: Uint8Array): Result<string, string> {
  const text = fileText(bytes);
  const line = text.ok ? lineNotInUtf8(bytes, text.value) : undefined;
  if (line !== undefined)
    warn(
      { path: '', message: `line ${line} is not UTF-8, so some letters are lost: save the file as UTF-8` },
      nameOf(path),
    );
  return text;
}

async function readBytes(path: string, count: number): Promise<Buffer> {
  if (path !== STDIN) return take(createReadStream(path), count);
  stdinBytes ??= await take(process.stdin, count);
  return stdinBytes.subarray(0, count);
}

/** Stops after `count` bytes: a pipe has no size to check beforehand, and may never end. */
async function take(stream: AsyncIterable<Buffer>, count: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of stream) {
    chunks.push(chunk);
    length += chunk.length;
    if (length >= count) break;
  }
  return Buffer.concat(chunks, Math.min(length, count));
}

function tooLarge(maxBytes: number): Result<never, string> {
  return fail(`is larger than ${maxBytes < MIB ? `${maxBytes / KIB} KiB` : `${maxBytes / MIB} MiB`}`);
}

/** Prefixes the error message of a failure with the file's name. */
async function named<Value>(path: string, read: () => Promise<Result<Value, string>>): Promise<Result<Value, string>> {
  try {
    const result = await read();
    return result.ok ? result : fail(`${nameOf(path)} ${result.error}`);
  } catch (error) {
    return fail(`${nameOf(path)} cannot be read: ${messageOf(error)}`);
  }
}
