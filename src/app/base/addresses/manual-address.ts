/** Addresses of the manual: `#/manual`, `#/manual/faults`, and with a heading `#/manual/faults~clocks`. */

export interface ManualPlace {
  /** Empty for the first page. */
  readonly page: string;
  /** Empty for the top of the page. */
  readonly heading: string;
}

export function manualAddress(page = '', heading = ''): string {
  return `#/manual${page && `/${page}`}${heading && `~${anchorOf(heading)}`}`;
}

/** A heading as an address spells it. Paths are lower case. */
export function anchorOf(heading: string): string {
  return encodeURIComponent(heading).toLowerCase();
}

/** undefined: the address is not one of the manual. */
export function manualPlace(hash: string): ManualPlace | undefined {
  const match = /^#\/manual(?:\/(.*?))?\/?(?:(?:~|%7e)(.*))?$/i.exec(hash);
  return match === null ? undefined : { page: match[1] ?? '', heading: match[2] ?? '' };
}
