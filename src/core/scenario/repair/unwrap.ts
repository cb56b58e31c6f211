const FENCE = /^\s*(?:`{3,}|~{3,}) ?[\w-]*\s*$/;
const QUOTED = /^\s*(?:> ?)+/;
/** Terminal colour codes, and a NUL or Ctrl-Z at the end of a line or file. */
const CONTROLS = /\p{Cc}\[[\d;]{0,20}m|\p{Cc}$/gu;
const ENTITIES = new Map(Object.entries({ amp: '&', quot: '"', apos: "'", lt: '<', gt: '>', nbsp: ' ' }));

export interface Unwrapped {
  /** Removed lines become blank, so that line numbers are preserved. */
  readonly lines: readonly string[];
  /** The number of the first non-blank line outside the code fence, from 1. */
  readonly skipped: number | undefined;
}

/** Removes control characters, the `>` of a quoted email, a code fence, and the text outside that fence. */
export function unwrap(pasted: readonly string[]): Unwrapped {
  const written = pasted.map((line) => line.replace(CONTROLS, ''));
  const isQuoted = written.every((line) => isBlank(line) || QUOTED.test(line));
  const lines = isQuoted ? written.map((line) => line.replace(QUOTED, '')) : written;
  const first = lines.findIndex((line) => FENCE.test(line));
  const last = lines.findLastIndex((line) => FENCE.test(line));
  if (first < last && !lines.slice(0, first).some(isRule)) {
    const skipped = lines.findIndex((line, index) => (index < first || index > last) && !isBlank(line));
    return {
      lines: lines.map((line, index) => (index > first && index < last ? line : '')),
      skipped: skipped < 0 ? undefined : skipped + 1,
    };
  }
  // An unmatched fence, or a fence around the code only.
  if (first >= 0 && isRule(lines.slice(0, first).findLast((line) => !isBlank(line)) ?? '---')) lines[first] = '';
  const end = lines.findLastIndex((line) => !isBlank(line));
  return { lines: lines.map((line, index) => (index === end ? withoutFence(line) : line)), skipped: undefined };
}

function withoutFence(line: string): string {
  return FENCE.test(line) ? '' : line.trimEnd().replace(/```$/, '');
}

function isBlank(line: string): boolean {
  return line.trim() === '';
}

/** Matches `---` and its variants from word processors and Markdown: a long dash, `-----`, `* * *`, `___`. */
export function isRule(line: string): boolean {
  return /^(?:[\p{Pd}─]{2,}|[–—―]|\*{3,}|_{3,})$/u.test(line.replace(/[\s\p{Cf}\\]/gu, ''));
}

/** Decodes `&amp;`, `&quot;`, `&#39;` and similar entities. */
export function unescapeHtml(text: string): string {
  return text.replace(/&(?:amp;){0,2}(?:([a-z]{2,4})|#(\d{2,3})|#x([\da-f]{2}));/gi, (whole, name, decimal, hex) =>
    name === undefined
      ? String.fromCharCode(decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal))
      : (ENTITIES.get(name) ?? whole),
  );
}
