/**
 * Splits a class list into rows. A CSV library would let one unclosed quote swallow all later rows; here a broken line
 * affects only itself.
 */

/** In order of preference, for ties. */
const DELIMITERS = ['\t', ';', ',', '|'];

export interface Row {
  /** From 1. */
  readonly line: number;
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly text: string;
  readonly quoted: boolean;
}

/** The delimiter that occurs on the most lines, outside quotes and links. */
export function delimiterOf(lines: readonly string[]): string {
  const declared = /^sep=(.)$/i.exec(lines[0] ?? '')?.[1];
  if (declared !== undefined) return declared;
  const bare = lines.map((line) => line.replace(/"[^"]*"|(?:https?:\/\/|#v\d)\S*/g, ''));
  const counts = DELIMITERS.map((delimiter) => bare.filter((line) => line.includes(delimiter)).length);
  return Math.max(...counts) === 0 ? ',' : (DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',');
}

/** `text` must use `\n` line ends. `canSpanLines` decides whether a quoted text with line breaks is one cell. */
export function rowsOf(text: string, delimiter: string, canSpanLines: (cell: string) => boolean): readonly Row[] {
  const rows: Row[] = [];
  let [at, line] = [0, 1];
  while (at < text.length) {
    const row = { line, cells: [] as Cell[] };
    do {
      const [cell, end] = quotedCell(text, at, delimiter, canSpanLines) ?? plainCell(text, at, delimiter);
      row.cells.push(cell);
      if (cell.quoted) line += cell.text.split('\n').length - 1;
      at = end + 1;
    } while (text[at - 1] === delimiter);
    rows.push(row);
    line += 1;
  }
  return rows;
}

type ParsedCell = readonly [cell: Cell, end: number];

/** undefined if no quote opens here, or none closes at the end of a cell. */
function quotedCell(
  text: string,
  from: number,
  delimiter: string,
  canSpanLines: (cell: string) => boolean,
): ParsedCell | undefined {
  const open = text[from] === ' ' ? from + 1 : from;
  if (text[open] !== '"') return undefined;
  let close = text.indexOf('"', open + 1);
  while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
  if (close < 0 || ![delimiter, '\n', undefined].includes(text[close + 1])) return undefined;
  const inner = text.slice(open + 1, close).replaceAll('""', '"');
  return inner.includes('\n') && !canSpanLines(inner) ? undefined : [{ text: inner, quoted: true }, close + 1];
}

function plainCell(text: string, from: number, delimiter: string): ParsedCell {
  let end = from;
  while (end < text.length && text[end] !== delimiter && text[end] !== '\n') end += 1;
  return [{ text: text.slice(from, end), quoted: false }, end];
}
