/** First pass over a log: where its executions and events stand. No clock is looked at before the events are counted. */

import { ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { thousands } from '../../core/base/words.ts';
import { type Irregular, MAX_LOG_EVENTS, MAX_LOG_EXECUTIONS, MAX_UNANCHORED_LINE } from './imported-log.ts';
import type { CompiledFormat } from './log-format.ts';
import { eventsInLines, type FoundEvent, linesIn } from './log-lines.ts';
import { refusal } from './reading.ts';

/** One event as it was found, nothing checked. */
export interface MatchedEvent {
  readonly host: string;
  readonly clock: string;
  /** By its words, an arrow to it can come only from this host. Empty: from none. */
  readonly onlyFrom?: string | undefined;
  /** Where its words stand in the text. */
  readonly from: number;
  readonly to: number;
  /** Line of its clock, from 1. */
  readonly line: number;
  readonly fields: Readonly<Record<string, string>> | undefined;
}

export interface MatchedExecution {
  readonly label: string;
  readonly events: readonly MatchedEvent[];
  readonly uncounted?: Irregular;
  readonly places?: readonly (string | undefined)[];
}

export interface MatchedLog {
  /** What `from` and `to` of the events point into. */
  readonly text: string;
  readonly executions: readonly MatchedExecution[];
  readonly unread: Irregular;
  readonly eventless?: Irregular;
}

interface Segment {
  readonly label: string;
  readonly from: number;
  readonly to: number;
}

/** Events between two reports of progress. */
const SLICE = 2_000;

/** Yields the share of the text that has been gone through, from 0 to 1. */
export function* matchEvents(text: string, format: CompiledFormat): Generator<number, Result<MatchedLog>> {
  const lines = new LineCounter(text);
  const long = longLine(text, format);
  if (long !== undefined) return refusal(LONG_LINE, lines.at(long));
  const executions: MatchedExecution[] = [];
  const unread = new Unread(text);
  const { expression } = format;
  let total = 0;
  for (const segment of segmentsOf(text, format.delimiter)) {
    if (text.slice(segment.from, segment.to).trim() === '') continue;
    const events: MatchedEvent[] = [];
    const found =
      typeof expression === 'string'
        ? eventsInLines(text, segment.from, segment.to, expression)
        : matchesIn(text, segment, expression);
    let last = segment.from;
    for (const { host, clock, clockAt, from, to, start, end, fields } of found) {
      total += 1;
      if (total > MAX_LOG_EVENTS) return tooMany(`${thousands(MAX_LOG_EVENTS)} events`, lines.at(start));
      unread.look(last, start, lines);
      events.push({ host, clock, from, to, line: lines.at(clockAt), fields });
      last = end;
      if (total % SLICE === 0) yield last / text.length;
    }
    if (events.length === 0 && (segment.label !== '' || segment.to === text.length))
      return nothingFound(text, segment, lines);
    unread.look(last, segment.to, lines);
    if (events.length > 0) executions.push({ label: segment.label, events });
    if (executions.length > MAX_LOG_EXECUTIONS)
      return tooMany(`${thousands(MAX_LOG_EXECUTIONS)} executions`, lines.at(last));
  }
  if (executions.length === 0) return refusal('the log is empty: there is no event in it');
  return ok({ text, executions, unread: { count: unread.count, first: unread.first } });
}

function tooMany(limit: string, line: number): Result<never> {
  return refusal(`the log holds more than ${limit}`, line);
}

const LONG_LINE = `the line has more than ${thousands(MAX_UNANCHORED_LINE)} characters: expected an expression that begins with ^`;

/** Where the first line begins that is too long for the format's expressions. */
function longLine(text: string, { expression, delimiter }: CompiledFormat): number | undefined {
  if (![expression, delimiter].some((one) => one instanceof RegExp && !one.source.startsWith('^'))) return undefined;
  for (const line of linesIn(text)) if (line.text.length > MAX_UNANCHORED_LINE) return line.from;
  return undefined;
}

function* segmentsOf(text: string, delimiter: RegExp | undefined): Generator<Segment> {
  let label = '';
  let from = 0;
  if (delimiter !== undefined) {
    delimiter.lastIndex = 0;
    for (let match = next(delimiter, text); match !== null; match = next(delimiter, text)) {
      // With timestamps, GoVector writes one on a line of its own above the delimiter.
      const stamp = /(?<=^|\n)\d{10,20} {2}\n$/.exec(text.slice(Math.max(from, match.index - 30), match.index));
      yield { label, from, to: match.index - (stamp?.[0].length ?? 0) };
      label = match.groups?.trace ?? '';
      from = match.index + match[0].length;
    }
  }
  yield { label, from, to: text.length };
}

/** The next match; one of no characters does not hold the search up. */
function next(expression: RegExp, text: string): RegExpExecArray | null {
  const match = expression.exec(text);
  if (match !== null && match[0] === '') expression.lastIndex += 1;
  return match;
}

function* matchesIn(text: string, segment: Segment, expression: RegExp): Generator<FoundEvent> {
  const part = text.slice(segment.from, segment.to);
  expression.lastIndex = 0;
  for (let match = next(expression, part); match !== null; match = next(expression, part)) {
    const { host = '', clock = '', event = '', ...rest } = match.groups ?? {};
    const [whole] = match;
    const start = segment.from + match.index;
    // A group's text is inside the match: its first appearance there reads the same as the group itself.
    const from = start + Math.max(whole.indexOf(event), 0);
    const clockAt = start + Math.max(whole.lastIndexOf(clock), 0);
    const fields = Object.keys(rest).length === 0 ? undefined : present(rest);
    yield { host, clock, clockAt, from, to: from + event.length, start, end: start + whole.length, fields };
  }
}

/** Groups that took no part in a match have no value. */
function present(groups: Readonly<Record<string, string | undefined>>): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(groups).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

function nothingFound(text: string, segment: Segment, lines: LineCounter) {
  const start = segment.from + text.slice(segment.from, segment.to).search(/\S/);
  const where = segment.label === '' ? '' : ` in the execution ${quote(segment.label)}`;
  return refusal(`the expression finds no event${where}: expected host and clock, e.g. \`A {"A":1}\``, lines.at(start));
}

/** Names for those without one, and a number where two are called the same. */
export function named(executions: readonly MatchedExecution[]): readonly MatchedExecution[] {
  /** With the next number to try. */
  const taken = new Map<string, number>();
  return executions.map((execution, index) => {
    const wanted = execution.label.trim() === '' ? `execution ${index + 1}` : execution.label.trim();
    let label = wanted;
    for (let number = taken.get(wanted) ?? 2; taken.has(label); number += 1) {
      label = `${wanted} (${number})`;
      taken.set(wanted, number + 1);
    }
    taken.set(label, 2);
    return { ...execution, label };
  });
}

/** Counts non-empty lines outside all matches. */
class Unread {
  count = 0;
  first = 0;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  look(from: number, to: number, lines: LineCounter): void {
    for (const line of linesIn(this.text.slice(from, to))) {
      if (line.text.trim() === '') continue;
      this.count += 1;
      if (this.first === 0) this.first = lines.at(from + line.from);
    }
  }
}

/** Line numbers of places that mostly come in order. */
class LineCounter {
  private start = 0;
  private end = -1;
  private line = 0;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  at(place: number): number {
    if (place < this.start) [this.end, this.line] = [-1, 0];
    while (this.end < place) {
      this.start = this.end + 1;
      this.end = (this.text.indexOf('\n', this.start) + 1 || Number.POSITIVE_INFINITY) - 1;
      this.line += 1;
    }
    return this.line;
  }
}
