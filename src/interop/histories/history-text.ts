/** The text of a history before it is parsed: what pasting added to it, and which notation it is in. */

import { plainText } from '../plain-text.ts';
import { isClojure } from './clojure-source.ts';
import type { Notation } from './edn.ts';
import { isOperationLine } from './jepsen-entries.ts';

/** Characters that tell the notation. */
const HEAD = 64 * 1024;

/** Without Markdown fences, comments above it, and line numbers before maps. Lines keep their numbers. */
export function withoutPasting(written: string): string {
  const text = plainText(written)
    .replace(/^``` ?\w*[ \t]*$/gm, '')
    .replace(/^(?:\n{0,9}(?:# |\/\/).*\n){1,20}/, (comments) => comments.replace(/.+/g, ''));
  return /^\s*\d+[.:|]?\s+[[({#]/.test(text) ? text.replace(/^[ \t]*\d+[.:|]?(?=\s|$)/gm, '') : text;
}

/** undefined: lines, as in history.txt. */
export function notationOf(text: string): Notation | undefined {
  const head = text.trimStart().slice(0, HEAD);
  const start = head.replace(/^[ \t]*;.*$/gm, '').trimStart();
  if (/^(?:\[\s*)?\{\s*["}]|^\[\s*\]/.test(start)) return 'json';
  if (/^(?:[[(]\s*)?(?:#[\w./-]*\s*)?\{/.test(start)) return 'edn';
  // A logger may begin its lines with a bracket.
  if (head.split('\n').some(isOperationLine) || /^\[[\w :.,-]+\] /.test(start)) return undefined;
  if (isClojure(start)) return 'edn';
  if (start.startsWith('[')) return 'json';
  return start === '' || /^(?:\(|#[\w_])/.test(start) ? 'edn' : undefined;
}
