/** Reads files of `key: value` lines: lessons, course maps, topics, famous failures and synonyms. */
import { linesOf } from './lines.ts';
import type { Problem, Result } from './result.ts';

export interface KeyValue<Key extends string = string> {
  readonly key: Key;
  readonly value: string;
}

export type Field<Head = KeyValue> = Head & {
  /** Counted from 1. */
  readonly line: number;
  /** The lines below that belong to the field, as written, without empty lines at the end. */
  readonly block: readonly string[];
};

/** The two rules in which the formats differ. */
export interface FieldSyntax<Head> {
  /** undefined: the line starts no field. */
  start(line: string): Head | undefined;
  continues(line: string, field: Head, lineAbove: string): boolean;
}

interface Split<Head> {
  readonly fields: readonly Field<Head>[];
  /** The lines that belong to no field. */
  readonly rest: readonly { readonly text: string; readonly line: number }[];
}

export function splitFields<Head>(lines: readonly string[], syntax: FieldSyntax<Head>, firstLine = 1): Split<Head> {
  const fields: Field<Head>[] = [];
  const rest: { text: string; line: number }[] = [];
  let end = 0;
  for (const [index, text] of lines.entries()) {
    if (index < end) continue;
    const line = firstLine + index;
    const head = syntax.start(text);
    if (head === undefined) {
      rest.push({ text, line });
      continue;
    }
    end = index + 1;
    while (end < lines.length && syntax.continues(lines[end] ?? '', head, lines[end - 1] ?? '')) end += 1;
    while (end > index + 1 && lines[end - 1] === '') end -= 1;
    fields.push({ ...head, line, block: lines.slice(index + 1, end) });
  }
  return { fields, rest };
}

export interface FieldRules<Key extends string> {
  /** undefined: any key is allowed. */
  readonly keys?: readonly Key[];
  readonly repeated?: readonly NoInfer<Key>[];
  /** These may have indented lines below them. */
  readonly withBlock?: readonly NoInfer<Key>[];
}

/**
 * The fields of one of the lab's own files, in which every line is a known field or a `#` comment. Problems are
 * collected, so that all are reported at once. Lessons and course maps come from users, and are read more leniently.
 */
export class StrictFields<Key extends string> {
  readonly problems: Problem[] = [];
  /** The lines of their blocks are trimmed, and none is empty. */
  readonly fields: readonly Field[];

  constructor(text: string, { keys, repeated = [], withBlock = [] }: FieldRules<Key> = {}) {
    const { fields, rest } = splitFields(linesOf(text), {
      start(line) {
        const [, key, value = ''] = /^([^#:][^:]*?)\s*:\s*(.*)$/.exec(line.trim()) ?? [];
        return key !== undefined && (keys === undefined || includes(keys, key)) ? { key, value } : undefined;
      },
      continues: (line, { key }) => includes(withBlock, key) && !/^\S/.test(line),
    });
    this.fields = fields.map((field) => ({ ...field, block: field.block.map((line) => line.trim()).filter(Boolean) }));
    const message = `a line begins with a field and a colon${keys === undefined ? '' : `: ${keys.join(', ')}`}`;
    for (const { text, line } of rest) if (/^\s*[^\s#]/.test(text)) this.problems.push({ path: '', line, message });
    const seen = new Set<string>();
    for (const field of fields) {
      if (field.value === '') this.report(field, 'is empty');
      else if (seen.has(field.key) && !includes(repeated, field.key)) this.report(field, 'is given twice');
      seen.add(field.key);
    }
  }

  all(key: Key): readonly Field[] {
    return this.fields.filter((field) => field.key === key);
  }

  optional(key: Key): Field | undefined {
    return this.all(key)[0];
  }

  /** A missing field is reported, and an empty one takes its place. */
  required(key: Key): Field {
    const field = this.optional(key);
    if (field === undefined) this.problems.push({ path: key, message: `${key}: is missing` });
    return field ?? { key, value: '', line: 1, block: [] };
  }

  /** undefined: there is no value, or `parse` failed, which is reported. */
  read<Value>(field: Field | undefined, parse: (value: string) => Result<Value, string>): Value | undefined {
    if (field === undefined || field.value === '') return undefined;
    const result = parse(field.value);
    if (!result.ok) this.report(field, result.error);
    return result.ok ? result.value : undefined;
  }

  private report({ key, line }: Field, message: string): void {
    this.problems.push({ path: key, line, message: `${key}: ${message}` });
  }
}

function includes(keys: readonly string[], key: string): boolean {
  return keys.includes(key);
}
