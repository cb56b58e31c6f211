/** One learner's answers to one lesson. They are handed in as a link or a file, and collected in a table. */

import * as v from 'valibot';
import * as strings from '#strings/lessons.ts';
import { csvOf } from '../../core/base/csv.ts';
import { readJson } from '../../core/base/read-json.ts';
import { packCode } from '../../core/scenario/link/packing.ts';
import { unpackCode } from '../../core/scenario/link/unpacking.ts';
import { unescapeHtml } from '../../core/scenario/repair/unwrap.ts';
import { pointsOf } from '../practice/points.ts';
import { type ClassRow, classRows } from './class-rows.ts';
import { type AnswerSheet, type SheetStep, sheetSchema } from './sheet-schema.ts';

/** The format's version. A sheet without one has version 1. */
const VERSION = 1;
const newerSchema = v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) });

/** The prefix of addresses that contain a sheet. */
const ADDRESS = '#/lesson/answers/';

/** The address that holds the whole sheet. */
export async function sheetAddress(sheet: AnswerSheet): Promise<string> {
  return ADDRESS + packCode(JSON.stringify({ version: VERSION, ...sheet }));
}

export interface ReadSheets {
  readonly sheets: readonly AnswerSheet[];
  /** How many links could not be read. */
  readonly damaged: number;
  /** How many links a newer Lightcone made. */
  readonly newer: number;
}

/** Reads all answer links in a text, such as an email, a chat or a table. */
export async function readSheets(text: string): Promise<ReadSheets> {
  // Rejoin wrapped links. Words that follow a link do no harm, because the packed data marks its own end.
  const joined = unescapeHtml(text)
    .replace(/%(?:25)*(2[3DF]|5F)/gi, (_, code) => decodeURIComponent(`%${code}`))
    .replace(/[\s\p{Cf}>\\=]|%(?:20|0[AD]|3E|5C|E2%80%8B)/giu, '')
    .replace(/[–—]|%E2%80%9[34]/gi, '--');
  const links = [...joined.matchAll(/#\/lesson\/answers\/([\w-]*)/g)].map(([, packed = '']) => readSheet(packed));
  const count = (kind: string) => links.filter((link) => link === kind).length;
  return { sheets: links.filter((link) => typeof link === 'object'), damaged: count('damaged'), newer: count('newer') };
}

function readSheet(packed: string): AnswerSheet | 'damaged' | 'newer' {
  const text = unpackCode(packed);
  const json = text.ok ? readJson(text.value) : text;
  if (!json.ok) return 'damaged';
  if (v.is(newerSchema, json.value)) return 'newer';
  const read = v.safeParse(sheetSchema, json.value);
  return read.success ? read.output : 'damaged';
}

/** The answers to one lesson. */
export interface ClassTable {
  /** The lesson's title, or the homework's address. */
  readonly key: string;
  readonly lesson: string;
  /** Step ids, in ascending order. */
  readonly steps: readonly number[];
  readonly sheets: readonly ClassRow[];
}

export function classTables(sheets: readonly AnswerSheet[]): readonly ClassTable[] {
  const keyOf = ({ homework, lesson }: AnswerSheet) => homework ?? lesson;
  return [...new Set(sheets.map(keyOf))].map((key) => {
    const rows = classRows(sheets.filter((sheet) => keyOf(sheet) === key));
    const steps = new Set(rows.flatMap((sheet) => sheet.steps.map(({ step }) => step)));
    return { key, lesson: rows[0]?.lesson ?? key, steps: [...steps].sort((a, b) => a - b), sheets: rows };
  });
}

/** `yes`, `no` with what was answered instead, or why there is no grade. */
export function cellText({ steps }: AnswerSheet, step: number): string {
  const own = steps.find((one) => one.step === step);
  if (own === undefined) return '';
  if (own.question !== undefined) return homeworkCell(own);
  if (own.solved) return 'yes';
  if (own.unmarked !== undefined) return own.unmarked === 'skipped' ? strings.skipped : strings.lookedAhead(own.given);
  return own.given === '' ? 'no' : strings.no(own.given);
}

function homeworkCell(step: SheetStep): string {
  const { solved, partial, given, checked } = step;
  if (solved) return checked ? strings.gradedRight : strings.notChecked(strings.gradedRight);
  const parts = checked && (checked.wrong ?? [{ given, key: checked.key }]);
  // The codes of a run's steps mean nothing without its question.
  const wrong = parts
    ? strings.gradedWrong(parts.map((part) => strings.withKey(part.given, part.key)).join('; '))
    : strings.notChecked(strings.no(given.replace(/^unsafe .*/, 'unsafe')));
  return partial === undefined ? wrong : strings.gradedPartly(pointsOf([step]), wrong);
}

/** One table for all lessons, so that it can be sorted and filtered. Each step id gets a column. */
export function tablesToCsv(tables: readonly ClassTable[]): string {
  const steps = [...new Set(tables.flatMap((table) => table.steps))].sort((a, b) => a - b);
  const sheets = tables.flatMap((table) => table.sheets);
  const hasNotes = sheets.some(({ note }) => note !== '');
  const rows = sheets.map((sheet) => [
    ...[sheet.lesson, sheet.learner],
    ...steps.map((step) => cellText(sheet, step)),
    pointsOf(sheet.steps),
    ...(hasNotes ? [sheet.note] : []),
  ]);
  return csvOf([
    ['lesson', 'learner', ...steps.map((step) => strings.step(step)), 'solved', ...(hasNotes ? ['note'] : [])],
    ...rows,
  ]);
}
