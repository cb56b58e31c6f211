/** Validates the fields of `initial S1 term=6`. The values are user input, so errors are readable messages. */
import { fail, ok, type Result } from '../../base/result.ts';
import type { Json } from '../../model/scenario.ts';

/** Validates one value. The error text follows the field's name, e.g. `must be a whole number`. */
export type FieldReader = (value: Json) => Result<unknown, string>;

export type InitialFields = Readonly<Record<string, FieldReader>>;

const DEFAULT_MAX = 1_000_000;

export function wholeNumber(min = 0, max = DEFAULT_MAX): FieldReader {
  return (value) =>
    typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
      ? ok(value)
      : fail(`must be a whole number from ${min} to ${max}`);
}

/** Converts the values to stable storage. Omitted fields keep the process's defaults. */
export function readFields(fields: InitialFields, values: Readonly<Record<string, Json>>): Result<unknown, string> {
  const stored = new Map<string, unknown>();
  for (const [name, value] of Object.entries(values)) {
    const read = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (read === undefined) {
      const known = Object.keys(fields).join(', ');
      return fail(`"${name}" is nothing that a process stores here${known === '' ? '' : ` (${known})`}`);
    }
    const result = read(value);
    if (!result.ok) return fail(`${name} ${result.error}`);
    stored.set(name, result.value);
  }
  return ok(stored.size === 0 ? undefined : Object.fromEntries(stored));
}

/** For a store whose fields are the user's keys. */
export function readTexts<Stored>(
  values: Readonly<Record<string, Json>>,
  store: (entries: readonly (readonly [key: string, text: string])[]) => Stored,
): Result<Stored, string> {
  const entries = Object.entries(values);
  const [wrong] = entries.find(([, value]) => typeof value === 'object') ?? [];
  if (wrong !== undefined && values[wrong] === null)
    return fail(`${wrong} must be one text or number; for no value, leave it out`);
  if (wrong !== undefined) return fail(`${wrong} must be one text or number, in quotes if it has a comma`);
  return ok(store(entries.map(([key, value]) => [key, String(value)])));
}
