/** Gets the single-file build (`npm run build:single`), and sets the address that it opens by default. */

import * as strings from '#strings/lesson-editor.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { labFile } from '../../base/browser/page-address.ts';

const FILE = 'lightcone.html';
/** The tag with the default address. `scripts/single-file.ts` writes it. */
const OPENS = /(<meta name="lightcone-opens" content=")[^"]*/;

/** `address`: `#/lesson/…`, or with `?embed` before it. */
export async function labThatOpens(address: string): Promise<Result<string, string>> {
  const page = await wholeLab();
  return page === undefined ? fail(strings.serverLacks(FILE)) : ok(withOpening(page, address));
}

export function withOpening(page: string, address: string): string {
  const safe = address.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  return page.replace(OPENS, (_, before) => before + safe);
}

/** Returns undefined if the server does not have the file. */
async function wholeLab(): Promise<string | undefined> {
  // If this page is the single-file build, copy its head, which has everything. A page on disk cannot fetch files.
  if (document.querySelector('meta[name="lightcone-opens"]') !== null)
    return `<!doctype html>\n<html lang="${document.documentElement.lang}">${document.head.outerHTML}<body><div id="root"></div></body></html>\n`;
  const response = await fetch(labFile(FILE));
  const text = response.ok ? await response.text() : '';
  // Some hosts answer a request for a missing file with index.html.
  return OPENS.test(text) ? text : undefined;
}
