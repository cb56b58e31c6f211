/** The answers that a teacher has collected in this tab. */

import { create } from 'zustand';
import { loadLessonTexts } from '#language';
import * as strings from '#strings/lessons.ts';
import { fail } from '../../../core/base/result.ts';
import { readFile } from '../../../store/read-file.ts';
import { MAX_LIST_BYTES } from '../../../teach/grade/class-list.ts';
import { type AnswerSheet, readSheets } from './answer-sheet.ts';

interface Collected {
  readonly sheets: readonly AnswerSheet[];
  /** A message about the last import, or empty. */
  readonly note: string;
}

export const useCollected = create<Collected>(() => ({ sheets: [], note: '' }));

let collecting = new AbortController();

export async function collectFiles(files: readonly File[]): Promise<void> {
  const texts = await Promise.all(
    files.map((file) => (file.size > MAX_LIST_BYTES ? fail(strings.isTooLargeToRead(file.name)) : readFile(file))),
  );
  await collect(texts.map((text) => (text.ok ? text.value : '')).join('\n'));
  const refused = texts.flatMap((text) => (text.ok ? [] : [`${text.error}.`]));
  useCollected.setState(({ note }) => ({ note: [...refused, note].join(' ').trim() }));
}

export async function collect(text: string): Promise<void> {
  const { sheets, damaged, newer } = await readSheets(text);
  const links = sheets.length + damaged + newer;
  const note = [
    ...(links === 0 ? [strings.thereIsNoLink] : []),
    ...(damaged > 0 ? [strings.damagedLinksOf(damaged, links)] : []),
    ...(newer > 0 ? [strings.newerLinksOf(newer, links)] : []),
  ].join(' ');
  const { signal } = collecting;
  for (const [done, sheet] of sheets.entries()) {
    if (sheet.homework !== undefined) useCollected.setState({ note: strings.checkingHomework(done, sheets.length) });
    const marked = sheet.homework === undefined ? sheet : await markedAgain(sheet);
    if (signal.aborted) return;
    useCollected.setState((state) => ({ sheets: [...state.sheets, marked] }));
  }
  useCollected.setState({ note });
}

async function markedAgain(sheet: AnswerSheet): Promise<AnswerSheet> {
  await loadLessonTexts();
  return (await import('../../practice/homework-sheet.ts')).markAgain(sheet);
}

export function clearCollected(): void {
  collecting.abort();
  collecting = new AbortController();
  useCollected.setState({ sheets: [], note: '' });
}
