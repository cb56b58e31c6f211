/** The times, terms and headings that need no hint. */
import { endOf, type Line, spanAt, textOf, valueAt } from './line.ts';
import type { Span } from './plain-log.ts';
import { TIME } from './times.ts';

const ANY_TIME = new RegExp(TIME);
const TIME_KEY = /(?:^|[\s"@$])(?:ts|time|timestamp|date|__REALTIME_TIMESTAMP)(?:": ?|=)(?="?\d)/g;
/** A later time is one that the message speaks of. */
const LAST_TIME_COLUMN = 60;

export function knownTime(line: Line): Span | undefined {
  const field = line.isRecord || line.text[line.body] === '{' ? endOf(TIME_KEY, line.text, line.body) : undefined;
  if (field !== undefined) return valueAt(line.text, field);
  // The program's own time is finer than that of a prefix.
  return timeAfter(line, line.body) ?? prefixTime(line);
}

export function prefixTime(line: Line): Span | undefined {
  return line.body > 0 ? timeAfter(line, 0) : undefined;
}

function timeAfter({ text }: Line, from: number): Span | undefined {
  const found = ANY_TIME.exec(text.slice(from, from + 2 * LAST_TIME_COLUMN));
  return found === null || found.index > LAST_TIME_COLUMN ? undefined : spanAt(from + found.index, found[0]);
}

const TERM_LABEL = String.raw`\b(?:(?:current|curr?|new|my)_?)?term(?<!(?:log|last|prev|previous|old|from|args|reply)[ .-]term)(?: is)?|任期为?`;
const MAY_HAVE_TERM = /term|任期|\bT:?\d/i;
const TERM = new RegExp(
  String.raw`(?:(?:${TERM_LABEL})["\s:：=[({<-]{0,5}|\bT:?)(\d{1,15})\b(?![:.]\d| ?(?:[-=]+>|→|to \d))`,
  'gi',
);

/** None if the line has two that differ. */
export function knownTerm(line: Line): Span | undefined {
  if (!MAY_HAVE_TERM.test(line.text)) return undefined;
  let term: Span | undefined;
  TERM.lastIndex = line.body;
  for (let found = TERM.exec(line.text); found !== null; found = TERM.exec(line.text)) {
    const digits = found[1] ?? '';
    if (term !== undefined && Number(textOf(line, term)) !== Number(digits)) return undefined;
    term ??= spanAt(TERM.lastIndex - digits.length, digits);
  }
  return term;
}

const HEADING = /Test(?= \(\w{1,9}\):|: .*\.\.\.)|=== RUN/y;
const TEST_RESULT = /\s*(?:\.\.\. Passed|--- (?:PASS|FAIL|SKIP)|(?:PASS|FAIL)(?:$|\t)|ok {1,3}\t)/y;

export function knownHeading({ text, body }: Line): Span | undefined {
  const to = endOf(HEADING, text, body);
  return to === undefined ? undefined : { from: body, to };
}

/** A test runner's result or a person's comment: no process wrote it. */
export function isAside({ text, body }: Line): boolean {
  return text.startsWith('# ') || endOf(TEST_RESULT, text, body) !== undefined;
}
