/**
 * Reads gallery runs from scenario files. Header comments hold the metadata, such as what to look at and what to try.
 * `runs/02-leader-crashes.scenario` opens as `#/raft/leader-crashes`; the number sets the order.
 */

import { assert, present } from '../../base/assert.ts';
import { linesOf } from '../../base/lines.ts';
import type { Micros } from '../../model/scenario.ts';
import type { GalleryRun, GalleryTry } from '../protocol/presentation.ts';

const HEAD = /^# (section|look|try|mark|claims|at|key|stops|view|shows|beside|repeats): (.*)$/;
/** A line of the `try` above it: a part of its edit, or a field. */
const OF_TRY = /^#(?: +([+-] .*)| {2,}(check|told|key|ask|yes|decided): (.*))$/;
/** A plain line, also one that a try adds, with the staged line that it stands for. */
const MEANS = /(@.*?) +# means: (.*)/g;
const UNITS = new Map([
  ['us', 1],
  ['ms', 1000],
  ['s', 1_000_000],
]);

export function readRuns(files: Readonly<Record<string, string>>): readonly GalleryRun[] {
  return Object.keys(files)
    .sort()
    .map((file) => readRun(file, files[file] ?? ''));
}

/** The text with roles, conditions and kinds of message in place of the run's plain lines. */
export function textWithRolesAndConditions(run: Pick<GalleryRun, 'text' | 'meanings'>, text = run.text): string {
  return text.replace(/^@.*/gm, (line) => run.meanings?.[line] ?? line);
}

export function readRun(file: string, text: string): GalleryRun {
  const path = /(\d+-)?([a-z0-9-]+)\.scenario$/.exec(file)?.[2];
  assert(path !== undefined, `${file}: a run is called NUMBER-NAME.scenario`);
  const lines = linesOf(text.replace(MEANS, '$1').trimEnd());
  const meanings = [...text.matchAll(MEANS)].map((match) => match.slice(1));
  const end = lines.findIndex((line) => !HEAD.test(line) && !OF_TRY.test(line));
  const fields: Record<string, string> = {};
  const tries: GalleryTry[] = [];
  const marks: string[] = [];
  for (const line of lines.slice(0, end)) {
    const [, key, value = ''] = HEAD.exec(line) ?? [];
    if (key === 'try') tries.push({ words: value, edit: [] });
    else if (key === 'mark') marks.push(`mark ${value}`);
    else if (key !== undefined) fields[key] = value;
    else tries.push(withLine(present(tries.pop(), `${file}: a "# try:" above "${line}"`), line, file));
  }
  const { section = '', look = '', claims, at, key, stops, shows, ...words } = fields;
  return {
    path,
    section,
    text: lines.slice(end).join('\n'),
    look,
    tries,
    ...(marks.length > 0 && { marks }),
    ...(meanings.length > 0 && { meanings: Object.fromEntries(meanings) }),
    ...(claims === undefined ? {} : { claims: claims.split(' ') }),
    ...(at === undefined ? {} : { opensAt: timeOf(at, file) }),
    ...(key === undefined ? {} : { keyAt: timeOf(key, file) }),
    ...(stops === undefined ? {} : { stops: stops.split(' ').map((time) => timeOf(time, file)) }),
    ...(shows === undefined ? {} : { shows: timeOf(shows, file) }),
    ...words,
  };
}

function withLine(one: GalleryTry, line: string, file: string): GalleryTry {
  const [, edit, key = '', value = ''] = OF_TRY.exec(line) ?? [];
  if (edit !== undefined) return { ...one, edit: [...one.edit, edit] };
  if (key === 'key' || key === 'decided') return { ...one, [`${key}At`]: timeOf(value, file) };
  return { ...one, [key]: value };
}

function timeOf(text: string, file: string): Micros {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(us|ms|s)$/.exec(text) ?? [];
  const factor = UNITS.get(unit);
  assert(factor !== undefined, `${file}: "${text}" is no time such as 150ms or 1.5s`);
  return Math.round(Number(number) * factor);
}
