/** Opens dropped or chosen files and folders, according to their content. */

import * as strings from '#strings/import.ts';
import { thisBrowsersStorageIsFull } from '#strings/your-runs.ts';
import { unreachable } from '../../../core/base/assert.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { type FileKind, kindOf } from '../../../interop/file-kind.ts';
import { findRuns, type InputFile, MAX_FOLDER_FILES, type Run } from '../../../interop/find-runs.ts';
import { refusalOf } from '../../../interop/foreign-formats.ts';
import { MAX_HISTORY_BYTES } from '../../../interop/histories/history-content.ts';
import { linkIn } from '../../../interop/lab-links.ts';
import { OUTPUT_NAME, recognizeFile } from '../../../interop/recognize-file.ts';
import { inEnglish } from '../../../store/in-english.ts';
import { cannotBeRead, readFile } from '../../../store/read-file.ts';
import { readScenarioFile } from '../../../store/read-scenario-file.ts';
import type { ExpectedFile } from '../../base/controls/shell-actions.ts';
import { currentPage } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { openDialog, useUi } from '../../document/session/ui.ts';
import { programFileKind } from '../../pages/programs/program-file-kind.ts';

interface KnownFile {
  readonly file: File;
  readonly kind: FileKind;
  readonly head: string;
}

/** If the files are of several kinds, the first kind in this list is opened. */
const PREFERRED: readonly FileKind[] = [
  'course',
  'lesson',
  'scenario',
  'link',
  'runs',
  'trace',
  'history',
  'log',
  'plain-log',
  'sequence',
  'links',
  'results',
  'foreign',
  'unknown',
  'document',
  'empty',
];

/** `entries`: the same items as `files`, in a form that tells folders from files. */
export async function openDropped(files: readonly File[], entries: readonly (FileSystemEntry | null)[]): Promise<void> {
  const expected = currentPage().kind === 'history' ? 'history' : 'log';
  if (!entries.some((entry) => entry?.isDirectory)) return openFiles(files, expected);
  try {
    await openInputs(await filesIn(entries.flatMap((entry) => entry ?? [])), expected);
  } catch (error) {
    session.tell(strings.folderNotRead(error instanceof Error ? error.message : String(error)));
  }
}

/** Only a text that is clearly a diagram or a log is opened, since a paste may be a slip of the hand. */
export async function openPasted(text: string): Promise<void> {
  if (['sequence', 'log', 'plain-log', 'foreign'].includes(kindOf(text)))
    await openFiles([new File([text], strings.pastedLog)], 'log');
}

export function openFiles(files: readonly File[], expected: ExpectedFile): Promise<void> {
  return openInputs(
    files.map((file) => ({ path: file.webkitRelativePath || file.name, size: file.size, source: file })),
    expected,
  );
}

async function openInputs(all: readonly InputFile<File>[], expected: ExpectedFile): Promise<void> {
  if (all.length > MAX_FOLDER_FILES) return session.tell(strings.tooManyFiles(MAX_FOLDER_FILES));
  const inputs = all
    .filter(({ path }) => all.length === 1 || !/\/\./.test(path))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
  const isFolder = inputs.some(({ path }) => path.includes('/'));
  for (const { source: file } of isFolder ? [] : inputs) {
    if ((await programFileKind(file)) !== undefined)
      return (await import('../../pages/programs/open-test.ts')).openTestFile(file);
  }
  const runs = inputs.length > 1 || isFolder ? await findRuns(inputs, readFile) : [];
  if (runs.length > 0) return openRuns(runs);
  const known: KnownFile[] = [];
  for (const { source, path } of inputs) {
    // Only their folders may tell the logs of two servers apart.
    const one = await recognize(isFolder ? new File([source], path) : source, isFolder);
    if (one.ok) known.push(one.value);
    else if (inputs.length === 1) return session.tell(one.error);
  }
  const kind = PREFERRED.find((one) => known.some((other) => other.kind === one));
  const chosen = known.filter((other) => other.kind === kind);
  const [first] = chosen;
  const outputs = chosen.map(({ file }) => file).filter(({ name }) => OUTPUT_NAME.test(name));
  if (isFolder && kind === 'unknown' && expected === 'log' && outputs.length > 0)
    return useUi.setState({ dialog: 'import', popover: undefined, dropped: outputs });
  if (first === undefined || (isFolder && ['unknown', 'document', 'empty'].includes(first.kind)))
    return session.tell(strings.nothingToOpen);
  if ((kind === 'unknown' || kind === 'document') && ['tape', 'gossip-glomers'].includes(currentPage().kind))
    return (await import('../../pages/programs/open-test.ts')).openTestFile(first.file);
  // Each process of a log may have a file of its own, and some formats are known only by their expression.
  if (kind === 'log' || kind === 'plain-log' || (kind === 'unknown' && expected === 'log')) {
    const logs = known.filter(
      (other) =>
        other.kind === kind ||
        (other.kind === 'unknown' && !isFolder) ||
        (other.kind === 'plain-log' && (!isFolder || other.file.name.endsWith('.log'))),
    );
    return useUi.setState({ dialog: 'import', popover: undefined, dropped: logs.map(({ file }) => file) });
  }
  openDialog(undefined);
  if (inputs.length > 1) session.tell(strings.onlyOneOpened(first.file.name, inputs.length));
  return openOne(first, expected);
}

/** A picture counts as a scenario, except in a folder, where it only illustrates the other files. */
async function recognize(file: File, isInFolder: boolean): Promise<Result<KnownFile, string>> {
  const read = async (count: number) => new Uint8Array(await file.slice(0, count).arrayBuffer());
  try {
    const known = await recognizeFile(file.name, read);
    if (!known.ok) return fail(inEnglish(`${file.name} ${known.error}`));
    const { kind, head } = known.value;
    if (kind !== 'picture') return ok({ file, kind, head });
    const run = isInFolder ? fail(strings.nothingToOpen) : await readScenarioFile(file);
    return run.ok ? ok({ file, kind: 'scenario', head }) : run;
  } catch (error) {
    return fail(cannotBeRead(file, error));
  }
}

async function openOne({ file, kind, head }: KnownFile, expected: ExpectedFile): Promise<void> {
  const isHistory = expected === 'history' && ['unknown', 'document', 'empty', 'trace'].includes(kind);
  const treatAs = isHistory ? 'history' : kind;
  switch (treatAs) {
    case 'lesson':
      return (await import('../../tools/lessons/lesson-file.ts')).openLessonFile(file);
    case 'course':
      return (await import('../../pages/courses/course-file.ts')).openCourseFile(file);
    case 'scenario':
      return (await import('../../document/navigation/open-scenario-file.ts')).openFile(file);
    case 'link':
      return location.assign(linkIn(head));
    case 'links':
      return session.tell(strings.isAListOfLinks(file.name));
    case 'runs':
      return session.tell(
        await (await import('../../pages/your-runs/yours-page.tsx'))
          .importFiles([file])
          .catch(() => thisBrowsersStorageIsFull),
      );
    case 'trace':
      return openTrace(file);
    case 'history':
    case 'results':
      return openRuns([{ name: file.name, files: [{ path: file.name, size: file.size, source: file }] }]);
    case 'sequence':
      return (await import('../../document/navigation/open-sequence.ts')).openSequenceFile(file);
    case 'empty':
      return session.tell(strings.isEmpty(file.name));
    case 'foreign':
    case 'document':
    case 'unknown':
      return session.tell(refusalOf(file.name, head));
    case 'plain-log':
    case 'log':
      return useUi.setState({ dialog: 'import', dropped: [file] });
    default:
      return unreachable(treatAs);
  }
}

async function openRuns(runs: readonly Run<File>[]): Promise<void> {
  (await import('../../pages/check-history/history-run.ts')).checkRuns(runs);
  openDialog(undefined);
  session.stop();
  if (currentPage().kind !== 'history') location.assign('#/history');
}

/** A trace contains its scenario, which reproduces the run. */
async function openTrace(file: File): Promise<void> {
  if (file.size > MAX_HISTORY_BYTES)
    return session.tell(strings.isTooLarge(file.name, MAX_HISTORY_BYTES / 1024 / 1024));
  const text = await readFile(file);
  if (!text.ok) return session.tell(text.error);
  const { openFile } = await import('../../document/navigation/open-scenario-file.ts');
  try {
    const { scenario, written = scenario } = JSON.parse(text.value);
    await openFile(new File([JSON.stringify(written)], file.name));
  } catch {
    session.tell(strings.isADamagedTrace(file.name));
  }
}

/** All files below the entries, except hidden ones. */
async function filesIn(dropped: readonly FileSystemEntry[]): Promise<readonly InputFile<File>[]> {
  const entries = [...dropped];
  const files: InputFile<File>[] = [];
  for (const entry of entries) {
    if (entries.length > MAX_FOLDER_FILES) throw new Error(strings.tooManyFiles(MAX_FOLDER_FILES));
    // Only Firefox and Safari have a global name for the two kinds of entry.
    if (entry.isDirectory) {
      const reader = (entry as FileSystemDirectoryEntry).createReader();
      const next = () =>
        new Promise<readonly FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      for (let batch = await next(); batch.length > 0; batch = await next())
        entries.push(...batch.filter(({ name }) => !name.startsWith('.')));
      continue;
    }
    // A dangling symbolic link cannot be opened.
    const file = await new Promise<File | undefined>((resolve) =>
      (entry as FileSystemFileEntry).file(resolve, () => resolve(undefined)),
    );
    if (file !== undefined) files.push({ path: entry.fullPath.slice(1), size: file.size, source: file });
  }
  return files;
}
