/** One learner's answers to one lesson. They are handed in as a link or a file, and collected in a table. */

import * as v from 'valibot';
import { no, yes } from '#strings/grade.ts';
import * as strings from '#strings/lessons.ts';
import { csvOf, nameCell, type Separator } from '../../core/base/csv.ts';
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

export function hasSheet(text: string): boolean {
  return /(?:#|%23)(?:\/|%2F)lesson(?:\/|%2F)answers(?:\/|%2F)/i.test(text);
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
  /** What the learners saw numbered. */
  readonly unit: 'step' | 'question';
  /** The numbers that the learners saw, in ascending order. The rows have them in the place of the steps' ids. */
  readonly steps: readonly number[];
  readonly sheets: readonly ClassRow[];
}

/** `asks` has, for each step, its id minus 1, or null. */
type KnownLesson = { readonly title: string; readonly asks: readonly (number | null)[] };

/** By a step's id: its number. */
type Numbering = ReadonlyMap<number, number | undefined>;

/** A sheet of an earlier release has only ids. It gets the numbers of a classmate, or else those of one of `lessons`. */
export function classTables(
  sheets: readonly AnswerSheet[],
  lessons: readonly KnownLesson[] = [],
): readonly ClassTable[] {
  const keyOf = ({ homework, lesson }: AnswerSheet) => homework ?? lesson;
  return [...new Set(sheets.map(keyOf))].map((key) => {
    const own = sheets.filter((sheet) => keyOf(sheet) === key);
    const known = [...own.map(numberingOf), ...lessons.filter(({ title }) => title === key).map(numberingOfLesson)];
    const rows = classRows(own).map((row) => renumbered(row, known));
    const steps = ascending(rows.flatMap((sheet) => sheet.steps.map(({ step }) => step)));
    const unit = own[0]?.homework === undefined ? 'step' : 'question';
    return { key, lesson: rows[0]?.lesson ?? key, unit, steps, sheets: rows };
  });
}

function numberingOf({ steps }: AnswerSheet): Numbering {
  return new Map(steps.map(({ step, number }) => [step, number]));
}

function numberingOfLesson({ asks }: KnownLesson): Numbering {
  return new Map(asks.flatMap((key) => (key === null ? [] : [[key + 1, asks.indexOf(key) + 1]])));
}

/** All numbers of a row come from one source, so that no two of its answers share a column. */
function renumbered(row: ClassRow, known: readonly Numbering[]): ClassRow {
  const numbers = [numberingOf(row), ...known].find((one) => row.steps.every(({ step }) => one.get(step)));
  return { ...row, steps: row.steps.map((one) => ({ ...one, step: numbers?.get(one.step) ?? one.step })) };
}

function ascending(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** `yes`, `no` with what was answered instead, or why there is no grade. */
export function cellText({ steps }: AnswerSheet, step: number): string {
  const own = steps.find((one) => one.step === step);
  if (own === undefined) return '';
  if (own.question !== undefined) return homeworkCell(own);
  if (own.solved) return yes;
  if (own.unmarked !== undefined) return own.unmarked === 'skipped' ? strings.skipped : strings.lookedAhead(own.given);
  return own.given === '' ? no : strings.no(own.given);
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

/** One table for all lessons, so that it can be sorted and filtered. Scripts read its headings, so they are English. */
export function tablesToCsv(tables: readonly ClassTable[], separator?: Separator): string {
  const columns = ['step', 'question'].flatMap((unit) =>
    ascending(tables.flatMap((table) => (table.unit === unit ? table.steps : []))).map((step) => ({ unit, step })),
  );
  const hasNotes = tables.some(({ sheets }) => sheets.some(({ note }) => note !== ''));
  const rows = tables.flatMap((table) =>
    table.sheets.map((sheet) => [
      ...[sheet.lesson, sheet.learner].map(nameCell),
      ...columns.map(({ unit, step }) => (unit === table.unit ? cellText(sheet, step) : '')),
      pointsOf(sheet.steps),
      sheet.steps.length,
      ...(hasNotes ? [sheet.note] : []),
    ]),
  );
  const headings = columns.map(({ unit, step }) => `${unit} ${step}`);
  return csvOf(
    [['lesson', 'learner', ...headings, 'solved', 'out of', ...(hasNotes ? ['note'] : [])], ...rows],
    separator,
  );
}
