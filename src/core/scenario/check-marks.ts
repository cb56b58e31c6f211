/** Checks the form of marks. Their events and processes need not exist: a mark outlives an edit that removes them. */

import { own } from '../base/own.ts';
import { type Mark, namesProcess } from '../sim/mark.ts';
import { MAX_MARK_LENGTHS } from './limits.ts';
import type { ProblemList } from './problems.ts';
import { readEvent } from './query/read-events.ts';

const NEEDED: Readonly<Partial<Record<Mark['kind'], readonly (keyof Mark)[]>>> = {
  say: ['text'],
  title: ['text'],
  note: ['on', 'text'],
  name: ['text'],
  show: ['on'],
  view: ['view'],
  pen: ['view', 'text'],
};
const POINTS = /^-?\d{1,4},-?\d{1,4}(?: -?\d{1,4},-?\d{1,4})*$/;

export function checkMarks(marks: readonly Mark[], problems: ProblemList): void {
  for (const [index, mark] of marks.entries()) {
    const wrong = wrongFields(mark) ?? wrongText(mark) ?? wrongQuery(mark);
    if (wrong !== undefined) problems.add(`marks[${index}]`, wrong);
  }
}

function wrongFields(mark: Mark): string | undefined {
  const { kind, on, text, view = 'timeline' } = mark;
  const missing = NEEDED[kind]?.find((field) => mark[field] === undefined);
  if (missing !== undefined) return `mark ${kind} needs ${missing}=…`;
  if (kind === 'hide' && (on === undefined) === (text === undefined)) return 'mark hide needs either on=… or text=…';
  return view === 'timeline' || NEEDED[kind]?.includes('view') ? undefined : `mark ${kind} takes no view=${view}`;
}

function wrongText({ kind, text }: Mark): string | undefined {
  if (text === undefined) return undefined;
  const longest = own<number>(MAX_MARK_LENGTHS, kind);
  if (longest === undefined) return `mark ${kind} takes no text`;
  if ([...text].length > longest) return `the text of mark ${kind} has at most ${longest} characters`;
  if (/[\p{Cc}\p{Cs}]/u.test(text)) return 'the text of a mark is one line of printable characters';
  return kind === 'pen' && !POINTS.test(text) ? 'a stroke is a list of points: text="0,0 12,-5"' : undefined;
}

function wrongQuery({ at, on }: Mark): string | undefined {
  const queries = [at === 'start' || at === 'end' ? [] : at, on === undefined || namesProcess(on) ? [] : on];
  return queries
    .flat()
    .map(readEvent)
    .find((read) => !read.ok)?.error;
}
