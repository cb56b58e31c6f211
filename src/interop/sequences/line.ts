export interface Line {
  readonly text: string;
  /** In the file, from 1. */
  readonly number: number;
}

/** Trimmed, with single blanks. The grammars rely on it: they match a gap with ` ?`, which cannot backtrack far. */
export function singleSpaced(text: string): string {
  return text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
}

export function squeezed({ text, number }: Line): Line {
  return { text: singleSpaced(text), number };
}

/** The index of the first line from `start` on that passes the test, or the number of lines. */
export function indexFrom(lines: readonly Line[], start: number, test: (text: string) => boolean): number {
  let index = start;
  while (index < lines.length && !test(lines[index]?.text ?? '')) index += 1;
  return index;
}
