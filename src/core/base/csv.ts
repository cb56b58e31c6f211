/** Writes CSV that spreadsheets open correctly and safely. */

/**
 * Put it at the start of saved files, or Excel reads UTF-8 in the system's legacy encoding. Omit it on standard output.
 */
export const BYTE_ORDER_MARK = '\ufeff';

export type Cell = string | number;

/**
 * Where a spreadsheet could see the start of a formula: at the start of a cell, or after a semicolon, tab or line
 * break, where Excel splits cells in many locales. Leading spaces and quotes do not prevent that.
 */
const FORMULA = /(^|[;\t\r\n])(?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/g;

/** RFC 4180. Pads all rows to the same width, and prefixes formula-like text with an apostrophe. */
export function csvOf(rows: readonly (readonly Cell[])[]): string {
  const width = rows.reduce((widest, row) => Math.max(widest, row.length), 0);
  return rows.map((row) => `${Array.from({ length: width }, (_, at) => cellOf(row[at] ?? '')).join(',')}\r\n`).join('');
}

function cellOf(value: Cell): string {
  const text = typeof value === 'string' ? value.replace(FORMULA, "$1'").replace(/^(?=[\t\r])/, "'") : String(value);
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
