/** Parses JSON and locates syntax errors itself, because engines report them differently or without a position. */
import { fail, ok, type Problem, type Result } from './result.ts';

const TOKEN =
  /\s*("[^"\\\p{Cc}]*(?:\\(?:["\\/bfnrt]|u[\dA-Fa-f]{4})[^"\\\p{Cc}]*)*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|(?:true|false|null)\b|[[\]{},:])/uy;
const MAX_TOKEN_SHOWN = 20;

export function readJson(text: string): Result<unknown, Problem> {
  try {
    return ok(JSON.parse(text));
  } catch {
    return fail(problemAt(text, firstError(text)));
  }
}

function problemAt(text: string, offset: number): Problem {
  const before = text.slice(0, offset).split('\n');
  const found = /^(?:\w+|.)/u.exec(text.slice(offset, offset + MAX_TOKEN_SHOWN))?.[0];
  const what = found === undefined ? 'it ends too early' : `unexpected ${JSON.stringify(found)}`;
  const column = (before.at(-1)?.length ?? 0) + 1;
  return { path: '', line: before.length, message: `this is no JSON: ${what} in column ${column}` };
}

/** The offset of the first unexpected token. */
function firstError(text: string): number {
  const open: string[] = [];
  let before = '';
  TOKEN.lastIndex = 0;
  for (let from = 0; ; from = TOKEN.lastIndex) {
    const token = TOKEN.exec(text)?.[1] ?? '';
    const offset = from + (/^\s*/.exec(text.slice(from))?.[0].length ?? 0);
    if (token === '' || !mayFollow(before, token, open)) return offset;
    if (token === '[' || token === '{') open.push(token);
    if (token === ']' || token === '}') open.pop();
    // A string is a key where an object expects one.
    const isKey = token.startsWith('"') && open.at(-1) === '{' && (before === '{' || before === ',');
    before = isKey ? 'key' : /^[[{,:]$/.test(token) ? token : 'value';
  }
}

function mayFollow(before: string, token: string, open: readonly string[]): boolean {
  const container = open.at(-1);
  if (before === 'key') return token === ':';
  if (before === 'value')
    return container !== undefined && (token === ',' || token === (container === '[' ? ']' : '}'));
  if (container === '{' && before !== ':') return token.startsWith('"') || (token === '}' && before === '{');
  return !/^[\]},:]$/.test(token) || (token === ']' && before === '[');
}
