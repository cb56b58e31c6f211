/** What a file is. The page and the commands both ask here, so they agree. */

import { fail, ok, type Result } from '../core/base/result.ts';
import { parseScenario } from '../core/scenario/text-or-json.ts';
import { loadFor } from '../protocols/load-for.ts';
import { loaded } from '../protocols/loading.ts';
import { type FileKind, HEAD_BYTES, kindOf } from './file-kind.ts';
import { fileText } from './file-text.ts';
import { isFromLogger } from './logs/plain/looks-like-log.ts';
import { MAX_PLAIN_LOG_BYTES } from './logs/plain/plain-log.ts';
import { pictureKind } from './pictures/read-picture.ts';

export interface RecognizedFile {
  /** A picture may or may not hold a run. */
  readonly kind: FileKind | 'picture';
  /** As much of its text as was read. */
  readonly head: string;
}

/** The name decides between kinds that the content leaves open, and so which reader says what is wrong. */
const NAMES: readonly (readonly [RegExp, FileKind])[] = [
  [/\.course$/i, 'course'],
  [/\.lesson$/i, 'lesson'],
  [/\.scenario$/i, 'scenario'],
  [/\.edn$|(?:^|[/\\])history\.\w+$/i, 'history'],
  [/\.log$/i, 'plain-log'],
];

/** In a folder without any other log, a text of no known kind counts as one if it has such a name. */
export const OUTPUT_NAME = /(?:\.(?:txt|out)|(?:^|[/\\])std(?:out|err))$/i;

/** A longer text was not typed, and trying to repair it would take a second. */
const MAX_LOOSE_LENGTH = 32 * 1024;

/** `read` gives the first `count` bytes. A failure completes a sentence that begins with the file's name. */
export async function recognizeFile(
  name: string,
  read: (count: number) => Promise<Uint8Array>,
): Promise<Result<RecognizedFile, string>> {
  const head = await read(HEAD_BYTES);
  const first = recognizeBytes(head);
  // A document may have its diagram or picture at the end, and a log may begin with megabytes of zero bytes.
  const mayTellMore = first.ok ? ['document', 'unknown'].includes(first.value.kind) : head.every((byte) => byte === 0);
  const file = mayTellMore && head.length === HEAD_BYTES ? recognizeBytes(await read(MAX_PLAIN_LOG_BYTES)) : first;
  if (!file.ok) return file;
  const { kind, head: text } = file.value;
  if (kind !== 'document' && kind !== 'unknown' && kind !== 'plain-log' && kind !== 'log') return file;
  if (await isLooseScenario(text)) return ok({ kind: 'scenario', head: text });
  if (/\.(?:mmd|mermaid)$/i.test(name)) {
    const line = text.split('\n').findIndex((one) => !/^\s*(?:%%|$)/.test(one)) + 1;
    return fail(`names no type of diagram in line ${line}: expected "sequenceDiagram"`);
  }
  const named = NAMES.find(([pattern]) => pattern.test(name))?.[1];
  const isOpen = kind === 'document' || kind === 'unknown' || (kind === 'plain-log' && named === 'scenario');
  return isOpen && named !== undefined ? ok({ kind: named, head: text }) : file;
}

function recognizeBytes(bytes: Uint8Array): Result<RecognizedFile, string> {
  if (pictureKind(bytes) !== undefined) return ok({ kind: 'picture', head: '' });
  const text = fileText(bytes);
  return text.ok ? ok({ kind: kindOf(text.value), head: text.value.slice(0, HEAD_BYTES) }) : text;
}

/** The parser repairs much, so a scenario can look like a log or like nothing. */
async function isLooseScenario(text: string): Promise<boolean> {
  if (text.length > MAX_LOOSE_LENGTH || isFromLogger(text)) return false;
  await loadFor(text);
  return parseScenario(text, loaded).ok;
}
