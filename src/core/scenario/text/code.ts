/** Splits a scenario's text into settings and code (docs/dev/adr/sandbox.md). */

/** The id of the protocol that the scenario's own code defines. */
export const CUSTOM = 'custom';
/** The protocol of a program's recorded test. */
export const PROGRAM_PROTOCOL = 'program';
/** The line that separates the settings from the code. */
export const CODE_SEPARATOR = '---';

/** Normalizes code so that it round-trips through text, JSON and links: `\n` line ends and no trailing white space. */
export function normalCode(written: string): string {
  return written.replace(/\r\n?/g, '\n').trimEnd();
}

export interface Parts {
  readonly settings: string;
  /** undefined if the text has no separator. */
  readonly code: string | undefined;
  /** The line on which the code starts, from 1. */
  readonly line: number;
}

/** Splits at the first separator line. The code may contain further ones. */
export function splitCode(text: string): Parts {
  const lines = text.split(/\r\n|\n|\r/);
  const mark = lines.findIndex((line) => line.trim() === CODE_SEPARATOR);
  if (mark < 0) return { settings: text, code: undefined, line: 0 };
  return {
    settings: lines.slice(0, mark).join('\n'),
    code: normalCode(lines.slice(mark + 1).join('\n')),
    line: mark + 2,
  };
}
