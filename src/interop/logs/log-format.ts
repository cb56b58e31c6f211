/** The expressions that read a log: the usual two, a person's own, and what can be wrong with one. */
import { fail, ok, type Problem, type Result } from '../../core/base/result.ts';
import type { LogFormat } from './imported-log.ts';
import { clockLineOf, linesIn } from './log-lines.ts';

/** What ShiViz expects where nothing else is said: the words, and below them host and clock. */
export const SHIVIZ_EXPRESSION = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';
/** What GoVector writes: host and clock, and below them the words. */
export const GOVECTOR_EXPRESSION = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)';
/** What GoVector writes between executions. */
export const GOVECTOR_DELIMITER = '^=== (?<trace>.*) ===$';
/** A trace of TLC whose states begin with the variables `Host` and `Clock`, as in ShiViz's example. */
const TLC_EXPRESSION = String.raw`^State \d+: <(?<event>\w+)\b.*\n/\\ Host = "?(?<host>[^"\n]*)"?\n/\\ Clock = "(?<clock>.*)"(?:\n(?<state>/\\ .*(?:\n[/ ].*){0,1000}))?`;

export interface CompiledFormat {
  /** For the usual two: where the words stand. Those are read without an expression. */
  readonly expression: RegExp | 'before' | 'after';
  readonly delimiter: RegExp | undefined;
}

const USUAL: ReadonlyMap<string, 'before' | 'after'> = new Map([
  [SHIVIZ_EXPRESSION, 'before'],
  [GOVECTOR_EXPRESSION, 'after'],
  [`(?<timestamp>\\d+) ${GOVECTOR_EXPRESSION}`, 'after'],
]);

/** Longest expression that a file may bring. */
const LONGEST_EXPRESSION = 2_000;

/**
 * A file for ShiViz has its expression in line 1 and its delimiter, if any, in line 2. They come back as the format,
 * and the text has empty lines in their place.
 */
export function splitHeader(text: string): { readonly text: string; readonly format: Partial<LogFormat> } {
  const [header, blanks = '', first = '', second = ''] = /^(\s*)(.*)\n?(.*)/.exec(text) ?? [];
  if (header === undefined || !/\(\?P?<clock>/.test(first) || first.length > LONGEST_EXPRESSION)
    return { text, format: {} };
  const expression = first.trim().replaceAll('(?P<', '(?<');
  // Line 2 is often left out.
  const isDelimiter = /\(\?P?<trace>|^\^|^[-=#*~]{3}/.test(second) && !second.startsWith('=== Execution #');
  const delimiter = isDelimiter ? { delimiter: wholeLine(second.trim().replaceAll('(?P<', '(?<')) } : {};
  const rest = `${blanks}\n${isDelimiter ? '' : second}${text.slice(header.length)}`;
  // Files that were merged may each bring the same line.
  const lines = rest.replaceAll(`\n${first}\n`, '\n\n');
  return {
    text: lines,
    format: { expression: USUAL.has(expression) ? expression : fromLineStart(expression, lines), ...delimiter },
  };
}

function wholeLine(expression: string): string {
  return `^(?:${expression})$`;
}

/** Tried only at the start of each line, where that finds anything, an expression is quick on long lines. */
function fromLineStart(expression: string, text: string): string {
  const anchored = compile('expression', `^(?:${expression})`);
  return anchored.ok && anchored.value.test(text) ? anchored.value.source : expression;
}

/** The format that the lines speak of: `host {clock}` before or after the words, `=== name ===` between executions. */
export function guessFormat(text: string): LogFormat {
  const isAfter = areWordsAfter(text);
  const usual = isAfter ? GOVECTOR_EXPRESSION : SHIVIZ_EXPRESSION;
  return {
    expression: isTlcTrace(text) ? TLC_EXPRESSION : usual,
    delimiter: hasDelimiters(text, isAfter) ? GOVECTOR_DELIMITER : '',
  };
}

export function isTlcTrace(text: string): boolean {
  return new RegExp(TLC_EXPRESSION, 'm').test(text);
}

/** Whether the first clock has no words right above it, or GoVector's first words below it. */
function areWordsAfter(text: string): boolean {
  let wordsEnd = Number.NEGATIVE_INFINITY;
  for (const line of linesIn(text)) {
    const end = line.from + line.text.length;
    if (clockLineOf(line.text)?.isOwn === true)
      return wordsEnd + 1 < line.from || text.startsWith('Initialization Complete', end + 1);
    if (!/^(?:\{\}|=== .* ===|)$/.test(line.text.trim())) wordsEnd = end;
  }
  return false;
}

/** `=== name ===` in the place of an event's words is no delimiter. */
function hasDelimiters(text: string, areAfter: boolean): boolean {
  for (const { index, 0: line } of text.matchAll(new RegExp(GOVECTOR_DELIMITER, 'gm'))) {
    if (line.startsWith('=== Execution #')) return true;
    const [neighbour] = linesIn(text, areAfter ? text.lastIndexOf('\n', index - 2) + 1 : index + line.length + 1);
    if (index === 0 || clockLineOf(neighbour?.text ?? '')?.isOwn !== true) return true;
  }
  return false;
}

/** Both expressions ready for use, with `^` and `$` at every line as in ShiViz. */
export function compileFormat(format: LogFormat): Result<CompiledFormat> {
  const usual = USUAL.get(format.expression.trim());
  const expression = usual === undefined ? compile('expression', format.expression) : ok(usual);
  if (!expression.ok) return expression;
  const missing = ['host', 'clock'].filter((group) => !hasGroup(format.expression, group));
  if (missing.length > 0) {
    const groups = missing.map((group) => `(?<${group}>…)`).join(' and ');
    return fail([problem('expression', `the expression has no group ${groups}: host and clock must both be named`)]);
  }
  if (format.delimiter.trim() === '') return ok({ expression: expression.value, delimiter: undefined });
  const delimiter = compile('delimiter', format.delimiter);
  return delimiter.ok ? ok({ expression: expression.value, delimiter: delimiter.value }) : delimiter;
}

function compile(what: 'expression' | 'delimiter', source: string): Result<RegExp> {
  if (source.trim() === '') return fail([problem(what, `the ${what} is empty`)]);
  try {
    return ok(new RegExp(source.trim(), 'gm'));
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Invalid regular expression: /, '') : String(error);
    return fail([problem(what, `the ${what} is no regular expression: ${reason}`)]);
  }
}

function problem(path: string, message: string): Problem {
  return { path, message };
}

function hasGroup(expression: string, name: string): boolean {
  return expression.replace(/\\./gs, '').includes(`(?<${name}>`);
}
