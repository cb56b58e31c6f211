/** A program's own text, made safe to show. */

// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with one
const COLOUR = /\x1b\[[\d;]*m/g;
const CONTROL = /(?!\t)[\p{Cc}\p{Bidi_Control}\u2028\u2029\uFEFF]/gu;

/** Drops the colours of loggers, and spells out other control characters. A line of JSON keeps its meaning. */
export function printable(line: string): string {
  return line
    .replace(COLOUR, '')
    .replace(CONTROL, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
