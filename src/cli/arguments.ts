/** Command lines: `[FILE] --flag --option VALUE`, with one sentence for whatever is wrong. */
import { parseArgs } from 'node:util';
import { fail, ok, type Result } from '../base/result.ts';

interface OptionKinds {
  readonly [name: string]: { readonly type: 'boolean' | 'string' };
}

interface Parsed {
  readonly positionals: readonly string[];
  readonly values: Readonly<Record<string, string | boolean | undefined>>;
}

/** Unknown options, options without their value and too many words are sentences, not exceptions. */
export function readArguments(args: readonly string[], options: OptionKinds, words: number): Result<Parsed, string> {
  try {
    const { positionals, values } = parseArgs({
      args: withNegatives(args),
      options,
      allowPositionals: true,
      strict: true,
    });
    if (positionals.length > words) return fail(`"${positionals[words]}" is one word too many`);
    return ok({ positionals, values: values as Parsed['values'] }); // each option is a string or a boolean
  } catch (error) {
    return fail(error instanceof Error ? (error.message.split(/\.\s/)[0] ?? error.message) : String(error));
  }
}

/** `--n -1` as `--n=-1`: else the number would be taken for an option, and its range not be told. */
function withNegatives(args: readonly string[]): string[] {
  const isValue = (index: number) => /^-\d/.test(args[index] ?? '') && /^--[^=]+$/.test(args[index - 1] ?? '');
  return args.flatMap((word, index) =>
    isValue(index) ? [] : isValue(index + 1) ? `${word}=${args[index + 1]}` : word,
  );
}

/** A number in `[min, max]`, or a sentence that names the option. */
export function readNumber(
  raw: string | boolean | undefined,
  name: string,
  min: number,
  max: number,
): Result<number | undefined, string> {
  if (raw === undefined) return ok(undefined);
  const value = typeof raw === 'string' && raw.trim() !== '' ? Number(raw) : Number.NaN;
  if (!(value >= min && value <= max)) return fail(`--${name} takes a number from ${min} to ${max}, not "${raw}"`);
  return ok(value);
}

/** The same for a whole number. */
export const readCount: typeof readNumber = (raw, name, min, max) => {
  const read = readNumber(raw, name, min, max);
  return read.ok && !Number.isInteger(read.value ?? 0) ? fail(`--${name} takes a whole number, not "${raw}"`) : read;
};
