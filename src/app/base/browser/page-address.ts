/** This page's address with another ending, e.g. `#v1/…`. It also works for a page that was opened from disk. */
export function pageAddress(rest: string): string {
  return location.href.replace(/[?#].*$/s, '') + rest;
}
