/** The lines of a lesson's file, parted into steps, and these into fields and text. */
import { type Field as AnyField, type FieldSyntax, type KeyValue, splitFields } from '../../core/base/fields.ts';
import { linesOf } from '../../core/base/lines.ts';
import { isRule } from '../../core/scenario/repair/unwrap.ts';

/** Between two steps. */
export const STEP_SEPARATOR = '---';

/** In a file of version 1, a line that begins so is text. */
export const KEYS_OF_VERSION_2 = ['id', 'show', 'ask at', 'recap'] as const;

export const KEYS = [
  'lesson',
  'source',
  'level',
  'run',
  'at',
  'until',
  'speed',
  'view',
  'highlight',
  'select',
  'question',
  'press',
  'answer',
  'reason',
  'task',
  'may change',
  'solved when',
  'solution',
  'no solution',
  ...KEYS_OF_VERSION_2,
] as const;
export type Key = (typeof KEYS)[number];

export type Field = AnyField<KeyValue<Key>>;

export interface Part {
  readonly line: number;
  readonly fields: readonly Field[];
  readonly text: string;
  /** Lines of text that stand apart from the rest of it. */
  readonly stray: readonly number[];
}

export const FIELD = new RegExp(`^(${KEYS.join('|')}):(?:\\s(.*))?$`);
/** With capitals, in bold, or with other blanks around its colon. */
export const LOOSE_FIELD = new RegExp(
  `^[*_]{0,2}(${KEYS.join('|').replaceAll(' ', '[\\s_-]')})[*_]{0,2}\\s?[:：](?:\\*\\*|__)?(.*)$`,
  'is',
);

export function partsOf(lines: readonly string[]): readonly Part[] {
  const separators = lines.flatMap((line, index) => (line.trimEnd() === STEP_SEPARATOR ? [index] : []));
  return [-1, ...separators].map((separator, index) =>
    readPart(lines.slice(separator + 1, separators[index]), separator + 2),
  );
}

/** A field takes the indented and blank lines below it. A question or a recap also takes the items of a list. */
const SYNTAX: FieldSyntax<KeyValue<Key>> = {
  start(line) {
    const [, name, value = ''] = FIELD.exec(line) ?? [];
    const key = KEYS.find((one) => one === name);
    return key && { key, value: value.trim() };
  },
  continues: (line, { key }) => !/^\S/.test(line) || ((key === 'question' || key === 'recap') && line.startsWith('- ')),
};

function readPart(lines: readonly string[], first: number): Part {
  const { fields, rest } = splitFields(lines, SYNTAX, first);
  const textStart = rest.find(({ text }) => unescapedLine(text) !== '')?.line ?? Number.POSITIVE_INFINITY;
  const textEnd = fields.find(({ line }) => line > textStart)?.line ?? Number.POSITIVE_INFINITY;
  const textLines = rest.filter(({ line }) => line < textEnd).map(({ text }) => unescapedLine(text));
  return {
    line: first,
    fields: fields.map((field) => ({ ...field, block: unindented(field.block) })),
    text: normalText(textLines.join('\n')),
    stray: rest.filter(({ text, line }) => line > textEnd && text.trim() !== '').map(({ line }) => line),
  };
}

function unescapedLine(line: string): string {
  return line.trimEnd().replace(/^\\/, '');
}

/** By as much as the first line is. */
export function unindented(lines: readonly string[]): readonly string[] {
  const first = lines.find((line) => line.trim() !== '') ?? '';
  const indent = /^\s*/.exec(first)?.[0] ?? '';
  return lines.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line.trimStart()));
}

/** Text as the file keeps it: no blank lines around it, no spaces at the ends of its lines. */
export function normalText(text: string): string {
  const lines = linesOf(text).map((line) => line.trimEnd());
  return lines
    .slice(lines.findIndex((line) => line !== ''))
    .join('\n')
    .trimEnd();
}

/** Text that could be read as something else has a backslash before it. */
export function escapedLine(line: string): string {
  return /^[\\\s]/.test(line) || LOOSE_FIELD.test(line) || isRule(line) ? `\\${line}` : line;
}
