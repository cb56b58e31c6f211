/** Reads a bar's label as an operation on a register, in the spellings of the usual lecture notes. */

export interface WrittenOperation {
  readonly op: 'read' | 'write' | 'cas';
  /** Empty if the label names no register. */
  readonly key: string;
  /** What is read or written. null: the register is empty. */
  readonly value: string | null;
  readonly expected?: string | null;
  /** A compare-and-set has found another value. */
  readonly isRefused?: boolean;
}

const VERBS = {
  read: /^(?:read|get|load|r)/i,
  write: /^(?:write|put|set|store|w)/i,
  cas: /^cas/i,
} as const;
const EMPTY = /^(?:nil|null|none|empty|⊥|∅)$/i;
const DONE = /^(?:ok|ack|done|true|void)$/i;
const REFUSED = /^(?:false|error|fails?|failed|no)$/i;
/** Everything that may stand between the words. A sign or a decimal point is a part of its number. */
const WORD = /(?:(?<![\p{L}\p{N}])-(?=\d))?[\p{L}\p{N}⊥∅]+(?:\.\d+)?/gu;
const FILLER = /^(?:returns?|gets|to|is)$/i;

/** undefined: it is not understood. */
export function readOperation(label: string): WrittenOperation | undefined {
  const { op, rest } = verbOf(label) ?? {};
  if (op === undefined || rest === undefined || /[+*/?<](?!-)/.test(rest)) return undefined;
  const words = (rest.normalize('NFKC').replaceAll('_', '').match(WORD) ?? []).filter((word) => !FILLER.test(word));
  if (op === 'cas') return casOf(words);
  // `write(x, 1) ⇒ ok` has an answer, and `write x=ok` has not.
  const isAnswered = op === 'write' && words.length > 1 && /\)/.test(rest) && /\)\W*\w+\W*$/.test(rest);
  const [first, second, more] = isAnswered && DONE.test(words.at(-1) ?? '') ? words.slice(0, -1) : words;
  if (first === undefined || more !== undefined) return undefined;
  if (second !== undefined) return { op, key: first, value: valueIn(second) };
  // `Wx1` has a register and a value, and `read(x)` lacks its value.
  const [, key, value] = (/^\S/.test(rest) && /^(\p{L})(\d+)$/u.exec(rest.trim())) || [];
  if (key !== undefined && value !== undefined) return { op, key, value };
  return /^[x-z]$/i.test(first) ? undefined : { op, key: '', value: valueIn(first) };
}

/** Whether the label begins like an operation, so that its author wants to hear why it is not understood. */
export function looksLikeOperation(label: string): boolean {
  return verbOf(label) !== undefined;
}

/** The verb may carry the number of its process, as in `W₁(x)a`. */
function verbOf(label: string): { readonly op: WrittenOperation['op']; readonly rest: string } | undefined {
  for (const op of ['read', 'write', 'cas'] as const) {
    const rest = label.trim().replace(VERBS[op], '');
    if (rest === label.trim()) continue;
    const unnumbered = rest.replace(/^(?:[₀-₉]+|_?\d+(?=\s*[([]))/, '');
    // `Release` and `wait` are other words.
    if (!/^\p{L}/u.test(unnumbered) || /^\p{L}(?![\p{L}])/u.test(unnumbered)) return { op, rest: unnumbered };
  }
  return undefined;
}

function casOf(words: readonly string[]): WrittenOperation | undefined {
  const answer = words.at(-1) ?? '';
  const isRefused = REFUSED.test(answer);
  const given = isRefused || DONE.test(answer) ? words.slice(0, -1) : words;
  const [key, expected, value, more] = given.length === 2 ? ['', ...given] : given;
  if (key === undefined || expected === undefined || value === undefined || more !== undefined) return undefined;
  return { op: 'cas', key, value, expected: valueIn(expected), isRefused };
}

function valueIn(word: string): string | null {
  return EMPTY.test(word) ? null : word;
}
