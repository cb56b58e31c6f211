/** A log that is a table, as in CSV: its headings say which column has the process. */
import type { Line } from './line.ts';
import { type Token, tokensOf } from './tokens.ts';
import { isProcessNoun, PROCESS_KEYS } from './vocabulary.ts';

export interface Table {
  readonly separator: string;
  readonly width: number;
  /** -1 if no heading names a process column. */
  readonly processColumn: number;
}

/** Words without digits, with one kind of separator between them. */
const HEADINGS = /^"?[\p{L}_][\p{L}_ .()-]{0,40}"?([,;\t|])(?: ?"?[\p{L}_][\p{L}_ .()-]{0,40}"?(?:\1|$)){1,50}$/u;
const PROCESS_HEADING = /^(?:who|actor|agent|pid|sender|source|src|from)$/;

/** undefined: the first line has no headings, or most lines have another number of cells. */
export function tableOf(lines: readonly Line[]): Table | undefined {
  const [first = '', separator] = HEADINGS.exec(lines[0]?.text ?? '') ?? [];
  if (separator === undefined) return undefined;
  const headings = first.split(separator).map((one) => one.replaceAll('"', '').trim().toLowerCase().replace(' ', '_'));
  const named = headings.findIndex((one) => isProcessNoun(one) || PROCESS_KEYS.has(one));
  const processColumn = named < 0 ? headings.findIndex((one) => PROCESS_HEADING.test(one)) : named;
  const table = { separator, width: headings.length, processColumn };
  return lines.filter((line) => isRow(line, table)).length > lines.length / 2 ? table : undefined;
}

/** The first word in the column of the process. */
export function writerInRow(line: Line, table: Table): Token | undefined {
  if (table.processColumn < 0 || !isRow(line, table) || HEADINGS.test(line.text)) return undefined;
  const columnOf = ({ from }: Token) => line.text.slice(0, from).split(table.separator).length - 1;
  return tokensOf(line).find((token) => columnOf(token) === table.processColumn);
}

function isRow({ text }: Line, { separator, width }: Table): boolean {
  return text.split(separator).length === width;
}
