/** What the build tells the service worker, and the functions that both of them use. */

export interface Build {
  readonly version: string;
  /** The digest of each file by its relative address. */
  readonly files: Readonly<Record<string, string>>;
  /** The assets that the page names. */
  readonly firstLoad: readonly string[];
  /** Their ids tell the lab's pages from other things in its folder. */
  readonly topics: readonly string[];
}

/** The address of `index.html`. Some hosts redirect its full name, and a navigation refuses a cached redirect. */
export const PAGE = './';

/** The scripts and style sheets. */
export function assetsIn(page: string): string[] {
  return [...new Set(page.match(/(?<!\.)\.\/assets\/[\w.-]+\.(?:js|css)\b/g))];
}

/** Twelve hexadecimal digits. */
export async function digestOf(content: BufferSource): Promise<string> {
  const bytes = new Uint8Array(await crypto.subtle.digest('SHA-256', content), 0, 6);
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
