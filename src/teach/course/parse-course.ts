/** Reads the text of a course map, which may be a stranger's. */
import { type FieldSyntax, type KeyValue, splitFields } from '../../core/base/fields.ts';
import { linesOf } from '../../core/base/lines.ts';
import { fail, ok, type Problem, type Result } from '../../core/base/result.ts';
import { quote, unknownWord } from '../../core/base/sentences.ts';
import { isLongerThan } from '../../core/base/utf8.ts';
import { MAX_NOTES_LENGTH, MAX_PROBLEMS, MAX_TITLE_LENGTH } from '../../core/scenario/limits.ts';
import { unwrap } from '../../core/scenario/repair/unwrap.ts';
import {
  type Chapter,
  COURSE_VERSION,
  type Course,
  ITEM_KINDS,
  isOwn,
  MAX_CHAPTERS,
  MAX_COURSE_BYTES,
  MAX_ITEMS,
  MAX_OWN_ITEMS,
} from './course.ts';
import { readItem } from './read-item.ts';

interface FieldStart extends KeyValue {
  /** The 3 of `lecture 3:`. */
  readonly number: number | undefined;
}

type Field = FieldStart & { readonly line: number };

type Report = (line: number, message: string) => void;

const HEAD = ['course', 'version', 'by', 'short', 'words', 'note'];
const UNITS = ['chapter', 'lecture'];
const BODY = ['note', ...ITEM_KINDS, 'lacks'];
/** A key may have a list's bullet, capitals, and blanks before its colon. */
const FIELD = /^(?:[-*•]\s+)?([a-z]{1,20})(?:\s?(\d{1,4}))?\s?[:：](.*)$/is;
const INVISIBLE = /[\u200b\u2060\ufeff\u00ad]/g;
/** Far more than the lines of a map within the other limits. */
const MAX_LINES = 20_000;

/** Whether a text means to be a course map. */
export function isCourse(text: string): boolean {
  const head = text.slice(0, 4096);
  // The closing fence of a pasted text may be out of reach.
  return [head, `${head}\n\`\`\``].some((form) => fieldsOf(form)[0]?.key === 'course');
}

export function parseCourse(text: string): Result<Course> {
  if (isLongerThan(text, MAX_COURSE_BYTES)) return refuse(`the map is longer than ${MAX_COURSE_BYTES / 1024} KiB`);
  if (linesOf(text).length > MAX_LINES) return refuse(`the map has more than ${MAX_LINES} lines`);
  const fields = fieldsOf(text);
  if (fields[0]?.key !== 'course') return refuse('a course map begins with "course:" and its title');
  const starts = fields.flatMap(({ key }, index) => (UNITS.includes(key) ? index : []));
  const head = fields.slice(0, starts[0]);
  const excess = versionProblem(head) ?? (starts.length > MAX_CHAPTERS ? TOO_MANY_CHAPTERS : undefined);
  if (excess !== undefined) return refuse(excess);

  const problems: Problem[] = [];
  const report: Report = (line, message) => void problems.push({ path: '', line, message });
  checkKeys(head, HEAD, 'no field before the first chapter or lecture', report);
  const chapters: Chapter[] = [];
  for (const [index, start] of starts.entries())
    chapters.push(readChapter(fields.slice(start, starts[index + 1]), chapters.at(-1)?.number ?? -1, report));
  const line = (key: string) => textOf(head, key, MAX_TITLE_LENGTH, report);
  const course: Course = {
    ...{ title: line('course'), by: line('by'), short: line('short'), words: line('words') },
    note: textOf(head, 'note', MAX_NOTES_LENGTH, report),
    unit: fields[starts[0] ?? 0]?.key === 'chapter' ? 'chapter' : 'lecture',
    chapters,
  };
  if (problems.length > 0) return fail(problems.slice(0, MAX_PROBLEMS));
  const items = chapters.flatMap((chapter) => chapter.items);
  if (items.length > MAX_ITEMS) return refuse(`the map has more than ${MAX_ITEMS} topics, lessons and runs`);
  if (items.filter(isOwn).length > MAX_OWN_ITEMS)
    return refuse(`the map holds more than ${MAX_OWN_ITEMS} runs and lessons of its own`);
  return ok(course);
}

const TOO_MANY_CHAPTERS = `the map has more than ${MAX_CHAPTERS} chapters or lectures`;

function refuse(message: string): Result<never> {
  return fail([{ path: '', message }]);
}

const SYNTAX: FieldSyntax<FieldStart> = {
  // Stray text becomes an unknown key, so that it is reported.
  start: (line) =>
    isIgnored(line) ? undefined : (fieldStart(line) ?? { key: `${line.slice(0, 30)}…`, number: undefined, value: '' }),
  // Mail programs wrap long lines, so a line without a key continues the one above. A note also continues after a gap.
  continues: (line, { key }, above) =>
    isIgnored(line) || (fieldStart(line) === undefined && (above !== '' || key === 'note')),
};

function isIgnored(line: string): boolean {
  return line === '' || line.startsWith('#');
}

function fieldStart(line: string): FieldStart | undefined {
  const [, key, number, value = ''] = FIELD.exec(line) ?? [];
  if (key === undefined || /^https?:/i.test(line)) return undefined;
  return { key: key.toLowerCase(), number: number === undefined ? undefined : Number(number), value: value.trim() };
}

function fieldsOf(text: string): readonly Field[] {
  const lines = unwrap(linesOf(text.replace(INVISIBLE, ''))).lines.map((line) => line.trim());
  return splitFields(lines, SYNTAX).fields.map(({ block, ...field }) => {
    const pieces = [field.value, ...block.filter((line) => !isIgnored(line))];
    const isLink = ['lesson', 'run'].includes(field.key) && /(?:^|#|\/)v\d+\//.test(pieces.join(''));
    return { ...field, value: pieces.join(isLink ? '' : ' ').trim() };
  });
}

/** Checked before all else: a newer file may have other fields. */
function versionProblem(head: readonly Field[]): string | undefined {
  const version = head.find(({ key }) => key === 'version')?.value ?? String(COURSE_VERSION);
  if (version === String(COURSE_VERSION)) return undefined;
  return /^\d{1,6}$/.test(version) && Number(version) > COURSE_VERSION
    ? `this map was made by a newer Lightcone (version ${version}); this one reads up to version ${COURSE_VERSION}`
    : `${quote(version)} is no version of course maps: write "version: ${COURSE_VERSION}"`;
}

/** `before`: the number of the chapter before; -1 for the first. */
function readChapter([start, ...fields]: readonly Field[], before: number, report: Report): Chapter {
  const { key = '', line = 0, number = Math.max(before, 0) + 1 } = start ?? {};
  if (number <= before) report(line, `${key} ${number} comes after ${key} ${before}: the numbers must go up`);
  checkKeys(fields, BODY, `no field of a ${key}`, report);
  const items = fields.flatMap(({ key, value, line }) => {
    const kind = ITEM_KINDS.find((one) => one === key);
    if (kind === undefined) return [];
    const item = readItem(kind, value);
    if (!item.ok) report(line, item.error);
    return item.ok ? item.value : [];
  });
  return {
    number,
    title: textOf(start === undefined ? [] : [start], key, MAX_TITLE_LENGTH, report),
    note: textOf(fields, 'note', MAX_NOTES_LENGTH, report),
    items,
    lacks: textOf(fields, 'lacks', MAX_NOTES_LENGTH, report).split('\n').filter(Boolean),
  };
}

function checkKeys(fields: readonly Field[], known: readonly string[], what: string, report: Report): void {
  const unknown = fields.filter(({ key }) => !known.includes(key)).slice(0, MAX_PROBLEMS);
  for (const { key, line } of unknown) report(line, unknownWord(key, what, [...known, ...UNITS]));
}

/** The values of a key, one a line. */
function textOf(fields: readonly Field[], key: string, maxLength: number, report: Report): string {
  const own = fields.filter((field) => field.key === key);
  const text = own.map(({ value }) => value).join('\n');
  if (text.length > maxLength) report(own[0]?.line ?? 1, `${key}: is longer than ${maxLength} characters`);
  return text;
}
