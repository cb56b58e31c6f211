/** Texts that were right before something was done to them. The same number gives the same text everywhere. */
import { hash } from '../../src/core/sim/randomness.ts';

/** Names that every object answers to. */
export const INHERITED = ['constructor', 'toString', '__proto__', 'hasOwnProperty', 'valueOf'] as const;
const NUMBERS = [
  '0',
  '-0',
  '-1',
  '1',
  '2',
  '16',
  '17',
  '500',
  '2000',
  '0.0005',
  '1e21',
  '4294967296',
  '9007199254740993',
];
const PIECES = [
  ...INHERITED,
  ...[
    '\n',
    '\r',
    ' ',
    '\t',
    ';',
    '_',
    '#',
    '~',
    '%',
    '%41',
    '%F0',
    '"',
    '\\',
    "'",
    '=',
    ',',
    '/',
    '-',
    '->',
    '*',
    '..',
  ],
  ...[
    '[',
    ']',
    '{',
    '}',
    '(',
    ')',
    ':',
    '---',
    '\n---\n',
    '===',
    '=== x ===',
    'null',
    'true',
    '{}',
    '[]',
    '""',
    '#_',
    '#{',
  ],
  ...['\0', '\u001b', '\u00a0', '\u2028', '\ufeff', '\ud83d', '😀', 'é', '٣', 'ß'],
  ...['@1s', '@1s..2s', 'every=1us', 'every=1ms', 'C1', 'S1', 'S1-S2.1', 'S1,S2/S3', 'write', 'cas', 'read', 'append'],
  ...[
    'set',
    'initial',
    'initial S1',
    'title',
    'network',
    'model',
    'break',
    'processes=',
    'clients=',
    'duration=',
    'seed=',
  ],
  ...[
    'pause',
    'cut',
    'partition',
    'degrade',
    'drop',
    'delay',
    'skew',
    'drift',
    'trigger',
    'crash',
    'by=',
    'loss=',
    'ppm=',
  ],
];
/** What a mutation takes for one thing: a word, a number, white space, or a mark. */
const TOKENS = /[A-Za-z]+|\d+|\s+|[^\sA-Za-z\d]/g;
const MAX_CHANGES = 3;

/** `texts[…]` with one to three changes; `number` names the draws. */
export function mutated(texts: readonly string[], number: number): string {
  let draws = 0;
  const below = (limit: number): number => hash(number, `mutate/${draws++}`) % limit;
  const text = texts[below(texts.length)] ?? '';
  const tokens: string[] = text.match(TOKENS) ?? [];
  for (let changes = 1 + below(MAX_CHANGES); changes > 0; changes -= 1) change(tokens, below, texts);
  return tokens.join('');
}

function change(tokens: string[], below: (limit: number) => number, texts: readonly string[]): void {
  const at = below(tokens.length + 1);
  const other = below(tokens.length + 1);
  const some = 1 + below(4);
  const piece = PIECES[below(PIECES.length)] ?? '';
  switch (below(8)) {
    case 0:
      return void tokens.splice(at, some);
    case 1:
      return void tokens.splice(at, 0, ...tokens.slice(at, at + some));
    case 2:
      [tokens[at], tokens[other]] = [tokens[other] ?? '', tokens[at] ?? ''];
      return;
    case 3:
      return void tokens.splice(at, 0, piece);
    case 4:
      return void tokens.splice(at, 1, piece);
    case 5: {
      // A word for a word: what is likeliest to be understood.
      const words = tokens.flatMap((token, index) => (/^[A-Za-z]/.test(token) ? [index] : []));
      return void tokens.splice(words[below(words.length + 1)] ?? at, 1, piece);
    }
    case 6: {
      const numbers = tokens.flatMap((token, index) => (/^\d/.test(token) ? [index] : []));
      return void tokens.splice(numbers[below(numbers.length + 1)] ?? at, 1, NUMBERS[below(NUMBERS.length)] ?? '');
    }
    default: {
      const lines = (texts[below(texts.length)] ?? '').split('\n');
      return void tokens.splice(at, 0, '\n', lines[below(lines.length)] ?? '', '\n');
    }
  }
}
