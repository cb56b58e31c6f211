/** Addresses of the manual: `#/manual`, `#/manual/faults`, and with a heading `#/manual/faults~clocks`. */

export interface ManualPlace {
  /** Empty for the first page. */
  readonly page: string;
  /** Empty for the top of the page. */
  readonly heading: string;
}

/** Sections that a release had elsewhere: the page, how their headings begin, and where they are now. */
const MOVED: readonly (readonly [string, RegExp, Partial<ManualPlace>])[] = [
  ['compatibility', /^(corrected|traces|verdicts|results|goals|marks|typed)\b/, { page: 'corrected-results' }],
  ['compatibility', /^tests/, { heading: 'releases' }],
  ['raft-extensions', /^in-the-source/, { heading: '' }],
  ['exploring', /^(how-well-it|what-each-tactic)/, { heading: 'blind-search' }],
  ['scenes', /^the-timeline/, { page: 'timeline' }],
];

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
  if (match === null) return undefined;
  const [, page = '', heading = ''] = match;
  const moved = MOVED.find(([from, headings]) => from === page && headings.test(heading));
  return { page, heading, ...moved?.[2] };
}
