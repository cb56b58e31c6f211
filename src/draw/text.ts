/** Text is measured from a table of the shipped fonts, so that Node and every browser lay a scene out alike. */
import type { Size } from '../core/base/geometry.ts';
import { INTER_WIDTHS } from './font-widths.ts';

export interface Font {
  readonly family: 'words' | 'values';
  readonly size: number;
  readonly weight: keyof typeof INTER_WIDTHS;
}

export const FONTS = {
  caption: { family: 'words', size: 21, weight: 500 },
  name: { family: 'words', size: 16, weight: 650 },
  label: { family: 'words', size: 14, weight: 500 },
  strong: { family: 'words', size: 14, weight: 650 },
  value: { family: 'values', size: 14, weight: 650 },
  subscript: { family: 'values', size: 14, weight: 500 },
} as const satisfies Record<string, Font>;

/** The smallest text that a picture of this size may have, px. */
export function textFloor({ width, height }: Size): number {
  return width >= 640 && height >= 480 ? 13 : 11;
}

/** JetBrains Mono's character widths, in thousandths of an em. */
const MONO_WIDTH = 600;
const MONO_WIDTHS: readonly number[] = INTER_WIDTHS[500].map(() => MONO_WIDTH);
/** The end of Latin, Greek and Cyrillic. Later code points may use a fallback font, so they count as one em. */
const END_OF_ALPHABETS = 0x530;
const EMOJI_WIDTH = 1300;
/** Subscripts, superscripts and angle brackets. */
const NARROW = /[⁰-ₜᵃ-ᵥⱼ⟨⟩]/;
const NARROW_WIDTH = 420;
/** Maps punctuation to an ASCII character that is at least as wide. */
const ASCII_SUBSTITUTES = new Map(
  Object.entries({ '–': '0', '−': '+', '’': '.', '‘': '.', '“': '"', '”': '"', '·': '.', '…': 'W' }),
);

export function textWidth(text: string, font: Font): number {
  const table = font.family === 'words' ? INTER_WIDTHS[font.weight] : MONO_WIDTHS;
  let width = 0;
  for (let index = 0; index < text.length; index += 1)
    width += table[text.charCodeAt(index) - 32] ?? otherWidth(text.charAt(index), table);
  return Math.ceil((width * font.size) / 1000);
}

export function widestOf(lines: readonly string[], font: Font): number {
  return Math.max(0, ...lines.map((line) => textWidth(line, font)));
}

/** The width of one column in the monospaced font, px. For text that is wrapped or cut by its number of characters. */
export function columnWidth(fontSize: number): number {
  return (MONO_WIDTH * fontSize) / 1000;
}

/** The width of a non-ASCII character. Each half of a surrogate pair counts as half an emoji. */
function otherWidth(character: string, table: readonly number[]): number {
  const code = character.charCodeAt(0);
  if (NARROW.test(character)) return table === MONO_WIDTHS ? MONO_WIDTH : NARROW_WIDTH;
  const like = ASCII_SUBSTITUTES.get(character) ?? (code < END_OF_ALPHABETS ? character.normalize('NFD') : undefined);
  if (like === undefined) return code >= 0xd800 && code < 0xe000 ? EMOJI_WIDTH / 2 : 1000;
  return table[like.charCodeAt(0) - 32] ?? table['O'.charCodeAt(0) - 32] ?? 1000;
}

/** Truncates the text with an ellipsis to fit `width`. */
export function fitted(text: string, font: Font, width: number): string {
  // Allow for floating-point error.
  if (textWidth(text, font) <= width + 0.01) return text;
  let kept = '';
  for (const character of text) {
    if (textWidth(`${kept}${character}…`, font) > width) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}

/** Lines of at most `width`, broken at spaces and between Chinese characters. A longer word is shortened. */
export function wrapped(text: string, font: Font, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of wordsOf(text)) {
    if (line !== '' && textWidth((line + word).trimEnd(), font) > width) {
      lines.push(line);
      line = '';
    }
    line += word;
  }
  return (line === '' ? lines : [...lines, line]).map((one) => fitted(one.trimEnd(), font, width));
}

/** Like `wrapped`, with the same number of lines, but of roughly equal length. */
export function balanced(text: string, font: Font, width: number): readonly string[] {
  let lines = wrapped(text, font, width);
  while (lines.length > 1) {
    const narrower = wrapped(text, font, widestOf(lines, font) - 1);
    if (narrower.length > lines.length || narrower.some((line) => line.endsWith('…'))) break;
    lines = narrower;
  }
  return lines;
}

/** At most `most` of the lines. The last has as much of the rest as fits. */
export function firstLines(lines: readonly string[], most: number, font: Font, width: number): readonly string[] {
  if (lines.length <= most) return lines;
  return [...lines.slice(0, most - 1), fitted(lines.slice(most - 1).join(' '), font, width)];
}

/** Splits text into words with their trailing spaces. `Replica 2`, `20 ms` and `[2 2 0]` are one word each. */
export function wordsOf(text: string): readonly string[] {
  return (
    text.match(
      /\p{Script=Han}(?: \d+\b)?\p{P}*\s*|(?:\p{Lu}\p{Ll}+ (?=\d)|[\d.]+ (?=m?s\b))?(?:\[[\d\s]{3,36}\]|[^\s\p{Script=Han}])+\s*/gu,
    ) ?? []
  );
}
