/** Validates options. They come from untyped callers and from the command line, where every number is a string. */
import { InputError, messageOf, OptionError } from './input-error.ts';

/** Options before validation. */
export type Unchecked<Name extends string> = { readonly [Key in Name]?: unknown };

/** Rejects unknown keys: a search that ignored `crash: 1` would report more than it has checked. */
export function knownOptions<Options extends object>(
  options: Options | undefined,
  names: readonly (keyof Options & string)[],
): Partial<Options> {
  if (options === undefined) return {};
  const known: readonly string[] = names;
  if (typeof options !== 'object' || options === null)
    throw new InputError(`the options are an object with any of ${known.join(', ')}`);
  for (const [name, value] of Object.entries(options)) {
    if (!known.includes(name)) throw new OptionError(name, `${name} is not an option (${known.join(', ')})`);
    if (/^on[A-Z]/.test(name) && value !== undefined && typeof value !== 'function')
      throw new OptionError(name, `${name} takes a function`);
  }
  return options;
}

/** A number in `[min, max]`; undefined if the option is left out. */
export function readNumber(raw: unknown, name: string, min: number, max: number): number | undefined {
  if (raw === undefined) return undefined;
  const value = typeof raw === 'string' && raw.trim() !== '' ? Number(raw) : raw;
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw new OptionError(name, `${name} takes a number from ${min} to ${max}, not "${raw}"`);
}

/** The same for a whole number. */
export function readCount(raw: unknown, name: string, min: number, max: number): number | undefined {
  const value = readNumber(raw, name, min, max);
  if (!Number.isInteger(value ?? 0)) throw new OptionError(name, `${name} takes a whole number, not "${raw}"`);
  return value;
}

export function readBoolean(raw: unknown, name: string): boolean {
  if (raw === undefined || typeof raw === 'boolean') return raw === true;
  throw new OptionError(name, `${name} takes true or false, not "${raw}"`);
}

export function readChoice<Choice extends string>(raw: unknown, name: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((other) => other === raw);
  if (choice !== undefined) return choice;
  throw new OptionError(name, `${name} takes ${choices.join(', ')}${raw === undefined ? '' : `, not "${raw}"`}`);
}

/** Input that may be text or parsed JSON, as text. `what` names it in an error. */
export function asText(input: unknown, what: string): string {
  if (typeof input === 'string') return input;
  if (typeof input !== 'object' || input === null)
    throw new InputError(`${what} is text or JSON, not ${String(input)}`);
  if (input instanceof Uint8Array)
    throw new InputError(`${what} is text or JSON, not bytes: read the file with 'utf8'`);
  try {
    return JSON.stringify(input);
  } catch (error) {
    throw new InputError(`${what} is not JSON: ${messageOf(error)}`);
  }
}
