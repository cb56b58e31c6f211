/** A scenario's text as the lines that say something, and its code. */

import { linesOf } from '../../base/lines.ts';
import { splitCode } from './code.ts';

export interface Line {
  /** From 1, in the text as it was written. */
  readonly number: number;
  readonly text: string;
}

export interface Source {
  /** The header first. */
  readonly lines: readonly Line[];
  readonly code: string | undefined;
  /** The line on which the code begins. */
  readonly codeLine: number;
}

export function sourceOf(text: string): Source {
  const { settings, code, line } = splitCode(text);
  return { lines: significantLines(settings), code, codeLine: line };
}

/** Neither blank nor a comment. */
export function significantLines(text: string): readonly Line[] {
  const lines = linesOf(text).map((line, index) => ({ number: index + 1, text: line.trim() }));
  return lines.filter((line) => line.text !== '' && !line.text.startsWith('#'));
}
