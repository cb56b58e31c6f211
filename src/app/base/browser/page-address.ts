/** The lab's root, and the route that the browser's address names. The entry uses this too. */
import { hashAt } from '../../../core/scenario/link/page-path.ts';

/** The way from the loaded page to the root, such as `../../`. Only a site with pages has it. */
const TO_ROOT = globalThis.document?.documentElement?.dataset.root;
export const HAS_PAGES: boolean = TO_ROOT !== undefined;

let root: string | undefined;

/** The front page's address with an ending, e.g. `#v1/…`. It also works for a page that was opened from disk. */
export function pageAddress(rest: string): string {
  // Computed once, because the path in the address changes later.
  root ??= TO_ROOT === undefined ? location.href.replace(/[?#].*$/s, '') : new URL(TO_ROOT, location.href).href;
  return root + rest;
}

/** The address of a file beside the front page. */
export function labFile(name: string): string {
  return new URL(name, pageAddress('')).href;
}

/** E.g. `raft/leader-crashes/`. Empty at the root. */
export function currentPath(): string {
  const page = location.href.replace(/[?#].*$/s, '');
  return page.slice(pageAddress('').length).replace(/[^/]*\.html$/, '');
}

/** Use this in place of `location.hash`, which lacks the route of a path. */
export function currentHash(): string {
  const path = currentPath();
  return path === '' ? location.hash : hashAt(path, location.hash);
}
