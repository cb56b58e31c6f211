/** Reads Clojure's data notation (EDN), and JSON in the same terms: several values in a row, in linear time, integers of any size. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';

export type Edn = null | boolean | number | string | Atom | readonly Edn[] | ReadonlySet<Edn> | EdnMap;

/** Keys by their names: `:type`, `"type"` and JSON's `":type"` are `type`. */
export type EdnMap = ReadonlyMap<string, Edn>;

/** What is kept as it is written: a keyword, a symbol, or a number that a double would confuse with another. */
export class Atom {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type Notation = 'edn' | 'json';

/** Collections within collections: histories need five, a trace's messages and Jepsen's results some more. */
const DEEPEST = 200;
/** More than any history within the limit of operations has. Each takes memory that its few bytes do not show. */
const MAX_COLLECTIONS = 3_000_000;
const MAX_MEMBERS = 1_000_000;

const ESCAPES: ReadonlyMap<string, string> = new Map(Object.entries({ n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }));
const BLANKS = { edn: /[\s,]*/y, json: /[\s,:]*/y };
const WORD = { edn: /\\.[^\s,()[\]{}";]*|[^\s,()[\]{}";]+/y, json: /[^\s,:()[\]{}"]+/y };
const QUOTE_OR_ESCAPE = /["\\]/g;
const NUMBER = /^[-+]?\d+(?:\.\d*)?(?:[eE][-+]?\d+)?$/;

/** Every value of the text, one after another; at most `most`, and then the rest is not looked at. */
export function parseValues(
  text: string,
  notation: Notation,
  most = Number.POSITIVE_INFINITY,
): Result<readonly Edn[], string> {
  const reader = new Reader(text, notation);
  try {
    return ok(reader.values('', 0, most));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return fail(`line ${reader.line}: ${error.message}`);
  }
}

export function isMap(value: Edn | undefined): value is EdnMap {
  return value instanceof Map;
}

export function isList(value: Edn | undefined): value is readonly Edn[] {
  return Array.isArray(value);
}

/** The members of a list or a set. */
export function membersOf(value: Edn): readonly Edn[] | undefined {
  return isList(value) ? value : value instanceof Set ? [...value] : undefined;
}

/** What stands under these keys, one inside the other; null where there is nothing. */
export function fieldOf(value: Edn | undefined, ...path: readonly string[]): Edn {
  return path.reduce<Edn>((inner, key) => (isMap(inner) ? (inner.get(key) ?? null) : null), value ?? null);
}

export function numberOf(value: Edn): number | undefined {
  if (typeof value === 'number') return value;
  return value instanceof Atom && NUMBER.test(value.text) ? Number(value.text) : undefined;
}

/** A keyword without its colon, a string without quotes. */
export function nameOf(value: Edn): string {
  if (typeof value === 'string') return value;
  return value instanceof Atom && value.text.startsWith(':') ? value.text.slice(1) : ednText(value);
}

/** Equal values have the same text, and others not. A string has quotes only where it would read as something else: `"7"`. */
export function ednText(value: Edn): string {
  if (typeof value !== 'string') return written(value);
  return /^(?:[-+]?\d[\d.eE+/-]*$|[:"[{#]|(?:nil|true|false)$)/.test(value) ? JSON.stringify(value) : value;
}

function written(value: Edn): string {
  if (value === null) return 'nil';
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof Atom) return value.text;
  if (isList(value)) return `[${value.map(written).join(' ')}]`;
  if (!isMap(value)) return `#{${[...value].map(written).sort().join(' ')}}`;
  return `{${[...value]
    .map(([key, inner]) => `${key} ${written(inner)}`)
    .sort()
    .join(', ')}}`;
}

/** Throws a `SyntaxError` at the first thing that is wrong. */
class Reader {
  private at = 0;
  private collections = 0;
  private readonly text: string;
  private readonly notation: Notation;

  constructor(text: string, notation: Notation) {
    this.text = text;
    this.notation = notation;
  }

  get line(): number {
    let line = 1;
    for (let end = this.text.indexOf('\n'); end >= 0 && end < this.at; end = this.text.indexOf('\n', end + 1))
      line += 1;
    return line;
  }

  /** The values up to `closing`; '' stands for the end of the text. */
  values(closing: string, depth: number, most = Number.POSITIVE_INFINITY): Edn[] {
    this.collections += 1;
    if (this.collections > MAX_COLLECTIONS) throw new SyntaxError(`more than ${MAX_COLLECTIONS} pairs of brackets`);
    const values: Edn[] = [];
    while (values.length < most && this.peek() !== closing) {
      if (this.at >= this.text.length) throw new SyntaxError(`the text ends where ${quote(closing)} is expected`);
      if (values.length === MAX_MEMBERS) throw new SyntaxError(`more than ${MAX_MEMBERS} values in a row`);
      const value = this.value(depth);
      if (value !== undefined) values.push(value);
    }
    this.at += 1;
    return values;
  }

  /** The next character after blanks and comments. */
  private peek(): string {
    for (;;) {
      this.take(BLANKS[this.notation]);
      const next = this.text.charAt(this.at);
      if (next !== ';' || this.notation === 'json') return next;
      this.at = this.text.indexOf('\n', this.at) + 1 || this.text.length;
    }
  }

  private take(pattern: RegExp): string {
    const from = this.at;
    pattern.lastIndex = from;
    if (pattern.test(this.text)) this.at = pattern.lastIndex;
    return this.text.slice(from, this.at);
  }

  /** undefined: a value that is thrown away (`#_`). */
  private value(depth: number): Edn | undefined {
    if (depth > DEEPEST) throw new SyntaxError('too many brackets within brackets');
    const first = this.text.charAt(this.at);
    if (first === '"') return this.string();
    if (first === '#' && this.notation === 'edn') return this.tagged(depth);
    const word = this.take(WORD[this.notation]);
    if (word !== '') return this.atom(word);
    this.at += 1;
    if (first === '[' || first === '(') return this.values(first === '[' ? ']' : ')', depth + 1);
    if (first !== '{') throw new SyntaxError(`${quote(first)} closes nothing`);
    const values = this.values('}', depth + 1);
    if (values.length % 2 === 1) throw new SyntaxError('a map has a key without a value');
    const map = new Map<string, Edn>();
    for (let index = 0; index < values.length; index += 2)
      map.set(this.keyName(values[index] ?? null), values[index + 1] ?? null);
    return map;
  }

  private keyName(key: Edn): string {
    const name = nameOf(key);
    return this.notation === 'json' && name.startsWith(':') ? name.slice(1) : name;
  }

  /** `#{…}` is a set, `#tag value` stands for the value, `#_ value` for nothing. */
  private tagged(depth: number): Edn | undefined {
    const mark = this.text.slice(this.at, this.at + 2);
    if (mark === '#{' || mark === '#_') this.at += 2;
    if (mark === '#{') return new Set(this.values('}', depth + 1));
    const tag = mark === '#_' ? mark : this.take(WORD.edn);
    if (mark === '##' || mark === "#'") return new Atom(tag);
    if (this.peek() === '') throw new SyntaxError(`${quote(tag)} stands before nothing`);
    const value = this.value(depth + 1);
    return mark === '#_' ? undefined : value;
  }

  private string(): string {
    const from = this.at + 1;
    QUOTE_OR_ESCAPE.lastIndex = from;
    while (QUOTE_OR_ESCAPE.test(this.text)) {
      const end = QUOTE_OR_ESCAPE.lastIndex - 1;
      QUOTE_OR_ESCAPE.lastIndex += 1;
      if (this.text[end] !== '"') continue;
      this.at = end + 1;
      const raw = this.text.slice(from, end);
      return raw.includes('\\') ? raw.replace(/\\(u[\da-fA-F]{4}|.)/gs, unescaped) : raw;
    }
    throw new SyntaxError('a string is never closed');
  }

  private atom(word: string): Edn {
    if (word === (this.notation === 'edn' ? 'nil' : 'null')) return null;
    if (word === 'true' || word === 'false') return word === 'true';
    const digits = word.endsWith('N') || word.endsWith('M') ? word.slice(0, -1) : word;
    if (word.startsWith(':') || !NUMBER.test(digits)) {
      if (this.notation === 'json') throw new SyntaxError(`this is no JSON: unexpected ${quote(word)}`);
      return new Atom(word);
    }
    const number = Number(digits);
    const isExact = /[.eE]/.test(digits)
      ? Number.isFinite(number) && !Number.isInteger(number)
      : Number.isSafeInteger(number);
    return isExact ? number : new Atom(digits);
  }
}

function unescaped(_: string, code: string): string {
  return code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES.get(code) ?? code);
}
