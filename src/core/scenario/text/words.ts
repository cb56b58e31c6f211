/** Splits a line into words at white space, except inside JSON-style quotes. */
import { fail, ok, type Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';

/** Values that need no quotes. Any other value is written as a JSON string. */
const PLAIN = /^[A-Za-z0-9_.:/+*@-]+$/;

export function isPlainWord(text: string): boolean {
  return PLAIN.test(text);
}

export function isNoneWord(text: string): boolean {
  return /^(?:none|nil|null)$/i.test(text);
}

/** `None` or `True`: a text to the grammar, but a constant in other languages. */
export function looksConstant(text: string): boolean {
  return isNoneWord(text) || /^(?:true|false)$/i.test(text);
}

export function printWord(text: string): string {
  return isPlainWord(text) ? text : JSON.stringify(text);
}

/** For a raw value that stands in curly or single quotes. */
export function withStraightQuotes(raw: string): string {
  const [, double, inner = double] = /^(?:[“”„«「]([^"“”„«»「」]+)[“”»」]|['‘]([^"'‘’]+)['’])$/.exec(raw) ?? [];
  return inner === undefined ? raw : JSON.stringify(inner);
}

/** Unquotes a word. */
export function readWord(raw: string): Result<string, string> {
  if (raw === '') return fail('a value is missing; an empty one is written ""');
  if (!raw.includes('"')) return ok(raw);
  try {
    const text: unknown = JSON.parse(raw);
    if (typeof text === 'string') return ok(text);
  } catch {
    // Falls through to the error below.
  }
  if (/^"[^"]*"$/.test(raw) && /\\[^"\\/bfnrtu]/.test(raw))
    return fail(`${quote(raw)} is no text in quotes: a backslash in it is written twice`);
  return fail(
    `${quote(raw)} is no text in quotes: they go around the whole value, and inside it \\" stands for a quote`,
  );
}

/** Splits a line into raw words, quotes included. Fails on an unclosed quote. */
export function splitWords(line: string): Result<readonly string[], string> {
  const { parts, open } = scan(line, ' ');
  if (open) return fail(`the quote in ${quote(parts.at(-1) ?? '')} is never closed`);
  return ok(parts.filter((word) => word !== ''));
}

/** Splits raw `key=value` at the first `=` outside quotes. The value is undefined if there is none. */
export function splitPair(word: string): readonly [key: string, value: string | undefined] {
  const [key = '', ...rest] = scan(word, '=').parts;
  return [key, rest.length === 0 ? undefined : rest.join('=')];
}

/** Splits a raw list at commas outside quotes. */
export function splitList(text: string): readonly string[] {
  return scan(text, ',').parts;
}

/** Splits at each `separator` outside quotes; a space matches any white space. `open` reports an unclosed quote. */
function scan(text: string, separator: ' ' | ',' | '='): { readonly parts: readonly string[]; readonly open: boolean } {
  const parts: string[] = [];
  let start = 0;
  let open = false;
  for (let index = 0; index < text.length; index++) {
    const character = text[index] ?? '';
    if (character === '"') open = !open;
    else if (open && character === '\\') index++;
    else if (!open && (character === separator || (separator === ' ' && /\s/.test(character)))) {
      parts.push(text.slice(start, index));
      start = index + 1;
    }
  }
  return { parts: [...parts, text.slice(start)], open };
}
