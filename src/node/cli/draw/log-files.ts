/** Finds out whether the arguments of `draw` name a log, and reads its files. */

import { existsSync, statSync } from 'node:fs';
import { abridged, count } from '../../../core/base/words.ts';
import { type LogFile, MAX_PLAIN_LOG_BYTES } from '../../../interop/logs/plain/plain-log.ts';
import { plainLogTooLarge } from '../../../interop/logs/plain/read-plain-log.ts';
import { OUTPUT_NAME, type RecognizedFile } from '../../../interop/recognize-file.ts';
import { asInput, InputError, OptionError, orThrow } from '../../api/input-error.ts';
import type { Arguments } from '../command.ts';
import { filesInFolder } from '../history-files.ts';
import { nameOf, readFile, recognize, STDIN } from '../read-file.ts';
import { printError } from '../stderr.ts';
import { LOG_OPTIONS } from './log-options.ts';

/** undefined: they name no log. Text of no known kind is a log, in a folder only as a last resort. An option or other files make a document one too. */
export async function logFiles({ positionals, values }: Arguments): Promise<readonly LogFile[] | undefined> {
  const option = Object.keys(LOG_OPTIONS).find((name) => values[name] !== undefined);
  const isMeant = option !== undefined || positionals.length > 1;
  const files: LogFile[] = [];
  const others: string[] = [];
  let size = 0;
  const kinds = new Map<string, Awaited<ReturnType<typeof kindAt>>>();
  for (const path of new Set(positionals.flatMap(pathsIn))) kinds.set(path, await kindAt(path));
  const hasLog = kinds.values().some((kind) => kind === 'log' || kind === 'plain-log');
  for (const [path, kind] of kinds) {
    const mayBeLog = positionals.includes(path)
      ? kind === 'unknown' || (isMeant && (kind === 'document' || kind === 'missing'))
      : kind === 'unknown' && !hasLog && OUTPUT_NAME.test(path);
    if (kind !== 'log' && kind !== 'plain-log' && !mayBeLog) {
      others.push(path);
      continue;
    }
    const text = orThrow(await readFile(path, MAX_PLAIN_LOG_BYTES));
    size += text.length;
    const refused = plainLogTooLarge(size);
    if (refused !== undefined) throw new InputError(refused);
    files.push({ path: nameOf(path).replaceAll('\\', '/'), text });
  }
  if (files.length === 0) {
    const folder = positionals.find(isFolder);
    if (folder !== undefined) throw new InputError(`${folder} holds no log`);
    if (option !== undefined) throw new OptionError(option, `${option} applies only to a log`);
    return undefined;
  }
  if (others.length > 0)
    printError(`warning: ${count(others.length, 'file')} left out, not read as a log: ${abridged(others.join(', '))}`);
  return files;
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function pathsIn(path: string): readonly string[] {
  return asInput(path, 'read', () =>
    isFolder(path)
      ? filesInFolder(path)
          .map(({ source }) => source)
          .sort()
      : [path],
  );
}

/** undefined: a link, or a file that is no text. */
async function kindAt(path: string): Promise<RecognizedFile['kind'] | 'missing' | undefined> {
  if (path !== STDIN && !existsSync(path)) return path.includes('#') ? undefined : 'missing';
  const file = await recognize(path);
  return file.ok ? file.value.kind : undefined;
}
