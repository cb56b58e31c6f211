/** A lesson's text while it is read: its fields, and what is wrong with them. */
import type { Problem, Result } from '../../core/base/result.ts';
import { MAX_LINE_LENGTH, MAX_TEXT_LENGTH } from './limits.ts';
import type { Key, Part } from './read-lines.ts';

/** Where problems are collected, and fields are looked up. */
export class Page {
  readonly problems: Problem[] = [];

  wrong(line: number, message: string): void {
    this.problems.push({ path: '', line, message });
  }
  value({ fields }: Part, key: Key): string | undefined {
    const value = fields.find((field) => field.key === key)?.value;
    return value === '' ? undefined : value;
  }
  lineOf({ fields, line }: Part, key: Key): number {
    return fields.find((field) => field.key === key)?.line ?? line;
  }
  /** Reads a field by `by`, whose failure is said at its line. */
  read<Value>(part: Part, key: Key, by: (value: string) => Result<Value, string>): Value | undefined {
    const value = this.value(part, key);
    if (value === undefined) return undefined;
    const read = by(value);
    if (!read.ok) this.wrong(this.lineOf(part, key), read.error);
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
