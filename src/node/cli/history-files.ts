/** Finds the histories in the files and folders that a command line names. */
import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { findRuns, type InputFile, MAX_FOLDER_FILES, type ReadText, type Run } from '../../interop/find-runs.ts';
import { MAX_HISTORY_BYTES } from '../../interop/histories/history-content.ts';
import { InputError, messageOf } from '../api/input-error.ts';
import { readBeginning, readFile, STDIN } from './read-file.ts';

export const readHistoryFile: ReadText<string> = (path, bytes) =>
  bytes === undefined ? readFile(path, MAX_HISTORY_BYTES) : readBeginning(path, bytes);

export async function runsAt(paths: readonly string[]): Promise<readonly Run<string>[]> {
  const runs: Run<string>[] = [];
  for (const path of new Set(paths.map(wholeReport))) {
    try {
      if (path === STDIN) runs.push({ name: path, files: [{ path, size: 0, source: path }] });
      else if (statSync(path).isDirectory()) runs.push(...(await runsInFolder(path)));
      else runs.push({ name: path, files: [inputFile(path)] });
    } catch (error) {
      throw error instanceof InputError ? error : new InputError(`${path} cannot be read: ${messageOf(error)}`);
    }
  }
  return runs;
}

/** One client of an etcd report cannot be checked without the others. */
function wholeReport(path: string): string {
  const folder = basename(path) === 'operations.json' ? dirname(path) : path;
  return /^client-\d+$/.test(basename(resolve(folder))) ? join(folder, '..') : path;
}

async function runsInFolder(root: string): Promise<readonly Run<string>[]> {
  const runs = await findRuns(filesInFolder(root), readHistoryFile);
  if (runs.length === 0) throw new InputError(`${root} holds no history`);
  return runs;
}

/** At any depth, without hidden ones. */
export function filesInFolder(root: string): readonly InputFile<string>[] {
  const files: InputFile<string>[] = [];
  const folders = [root];
  // Symbolic links to folders are not followed: in a Jepsen store they point to runs that are found anyway.
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.'))) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) files.push(inputFile(path));
    }
    if (files.length + folders.length > MAX_FOLDER_FILES)
      throw new InputError(`${root} holds more than ${MAX_FOLDER_FILES} files`);
  }
  return files;
}

/** The prefix `./` tells `findRuns` that a file in the current folder has a folder too. */
function inputFile(path: string): InputFile<string> {
  return {
    path: (dirname(path) === '.' ? `./${path}` : path).replaceAll('\\', '/'),
    size: statSync(path).size,
    source: path,
  };
}
