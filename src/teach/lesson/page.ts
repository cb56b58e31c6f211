/** A lesson's text while it is read: its fields, and what is wrong with them. */
import type { Problem, Result } from '../../core/base/result.ts';
import { MAX_LINE_LENGTH, MAX_TEXT_LENGTH } from './limits.ts';
import type { Field, Key, Part } from './read-lines.ts';

/** Where problems are collected, and fields are looked up. */
export class Page {
  readonly problems: Problem[] = [];

  wrong(line: number, message: string): void {
    this.problems.push({ path: '', line, message });
  }
  value(part: Part, key: Key): string | undefined {
    return fieldOf(part, key)?.value || undefined;
  }
  /** Says what is wrong at the line of a field, or of the part if it has no such field. */
  wrongAt(part: Part, key: Key, message: string): void {
    this.wrong(fieldOf(part, key)?.line ?? part.line, message);
  }
  /** Reads a field by `by`, whose failure is said at its line. */
  read<Value>(part: Part, key: Key, by: (value: string) => Result<Value, string>): Value | undefined {
    const value = this.value(part, key);
    if (value === undefined) return undefined;
    const read = by(value);
    if (!read.ok) this.wrongAt(part, key, read.error);
    return read.ok ? read.value : undefined;
  }
  /** Each field once, none that has no place here, no line too long. */
  check({ fields, stray, text, line }: Part, known: readonly Key[]): void {
    const seen = new Set<Key>();
    for (const field of fields) {
      if (!known.includes(field.key)) this.wrong(field.line, `"${field.key}:" has no meaning at this place`);
      if (seen.has(field.key)) this.wrong(field.line, `"${field.key}:" stands here for the second time`);
      seen.add(field.key);
      if (field.value.length > MAX_LINE_LENGTH)
        this.wrong(field.line, `a line has at most ${MAX_LINE_LENGTH} characters`);
    }
    for (const place of stray)
      this.wrong(place, 'the text of a step stands in one piece: this line comes after a field that follows the text');
    if (text.length > MAX_TEXT_LENGTH) this.wrong(line, `the text of a step has at most ${MAX_TEXT_LENGTH} characters`);
  }
}

export function fieldOf({ fields }: Part, key: Key): Field | undefined {
  return fields.find((field) => field.key === key);
}

/** Leaves out the keys whose value is `undefined`: a field that a file does not have is no key of its lesson. */
export function given<Fields extends object>(fields: Fields): Given<Fields> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Given<Fields>;
}

type Given<Fields> = { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> };
