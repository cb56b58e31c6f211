/** Formats code with Prettier. It runs in a worker because the library is as large as the page itself. */
import { expose } from 'comlink';
import * as acorn from 'prettier/plugins/acorn';
import * as estree from 'prettier/plugins/estree';
import { formatWithCursor } from 'prettier/standalone';
import { changesBetween, type LineChange } from './line-changes.ts';

export interface FormatRequest {
  readonly code: string;
  readonly cursor: number;
}

export interface FormatResult {
  readonly changes: readonly LineChange[];
  readonly cursor: number;
}

const api = { layOut };
export type FormatApi = typeof api;
expose(api);

/** Returns undefined if the code does not parse. */
async function layOut({ code, cursor }: FormatRequest): Promise<FormatResult | undefined> {
  try {
    const { formatted, cursorOffset } = await formatWithCursor(code, {
      ...{ parser: 'acorn', plugins: [acorn, estree], cursorOffset: cursor },
      // The style of the built-in templates.
      ...{ printWidth: 100, semi: false, singleQuote: true },
    });
    const laidOut = formatted.trimEnd();
    return { changes: changesBetween(code, laidOut), cursor: Math.min(cursorOffset, laidOut.length) };
  } catch {
    return undefined;
  }
}
