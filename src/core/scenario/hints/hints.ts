/** Adds to the problem of a line how to write it. Every line that is proposed has been parsed in its scenario. */
import { fail, ok, type Problem, type Result } from '../../base/result.ts';
import type { ProcessId } from '../../model/scenario.ts';
import type { Catalog, ProtocolDefinition } from '../../sim/protocol.ts';
import { firstWord } from '../repair/repair-line.ts';
import { repairStatements, shownNamesOf } from '../repair/repair-text.ts';
import { parseSource } from '../text/exact-text.ts';
import type { Line, Source } from '../text/lines.ts';
import { STATEMENTS } from '../text/read-line.ts';
import { splitWords } from '../text/words.ts';
import { actionHint } from './action-hint.ts';
import { nearMisses } from './near-misses.ts';
import { settingHint } from './setting-hint.ts';

/** Keeps the patterns fast, and the message short. */
const MAX_LINE_LENGTH = 200;
/** The other lines that are parsed with each candidate, settings first, have at most so many characters. */
const MAX_CONTEXT_LENGTH = 2_000;

const NOT_BOTH = 'a line begins with a time or with a condition, not both; to wait after the condition, add after=…';

interface Context {
  readonly protocol: ProtocolDefinition;
  readonly processes: readonly ProcessId[];
  /** The line after its repairs, or why it is refused. */
  readonly attempt: (line: string) => Result<string, string>;
}

export function withHints(problems: readonly Problem[], source: Source, catalog: Catalog): readonly Problem[] {
  const [header] = source.lines;
  const protocol = header && catalog(firstWord(header.text)[0], source.code);
  if (header === undefined || protocol === undefined) return problems;
  const context = contextOf(problems, source, header, protocol);
  return problems.flatMap((problem, place) => {
    const joined = source.lines.slice(1).filter(({ number }) => number === problem.line);
    if (hasTimeAndCondition(joined))
      return problems[place - 1]?.line === problem.line ? [] : { ...problem, path: '', message: NOT_BOTH };
    const misplaced = settingHint(problem.message, protocol);
    if (misplaced !== undefined) return { ...problem, message: misplaced };
    if (context === undefined) return problem;
    // Of several statements in one line, a problem does not say whose it is.
    const line = joined.length === 1 ? joined[0] : culpritAmong(joined, problem, context);
    if (line === undefined || isSetting(line) || line.text.length > MAX_LINE_LENGTH) return problem;
    return { ...problem, message: hintFor(line.text, problem, context) ?? problem.message };
  });
}

/** The repair splits such a line into two statements, of which the first has no action. */
function hasTimeAndCondition(statements: readonly Line[]): boolean {
  return /^(?:@\S+\nwhen |when "[^"\n]*"\n@)/m.test(statements.map(({ text }) => text).join('\n'));
}

function culpritAmong(lines: readonly Line[], { message }: Problem, { attempt }: Context): Line | undefined {
  return within(lines, MAX_LINE_LENGTH).find(({ text }) => {
    const read = attempt(text);
    return !read.ok && read.error === message;
  });
}

function hintFor(line: string, { path, message }: Problem, context: Context): string | undefined {
  const { protocol, processes, attempt } = context;
  const attempts = nearMisses(line).map((text) => ({ text, read: attempt(text) }));
  const { text = '', read } = attempts.find((one) => one.read.ok) ?? attempts[0] ?? {};
  const isMoved = text.startsWith('when ') && !line.startsWith('when ');
  const lacksTime = text.startsWith('@') && !line.startsWith('@');
  const cause = isMoved ? 'a condition begins its line, after "when"' : lacksTime ? 'the line needs a time' : undefined;
  if (read?.ok)
    return cause
      ? `${cause}: ${read.value}`
      : `${message.replace(/(?:; did you mean|: each \w+ has its own line|\. Related:|\. Write an event).*/, '')}; write ${read.value}`;
  const words = splitWords(line);
  const isAction = path === '' && words.ok && !isMoved && !line.startsWith('when ');
  const hint = isAction ? actionHint(words.value, protocol, processes, (one) => attempt(one).ok) : undefined;
  return hint ?? (cause && read && `${cause}; also, ${read.error}`);
}

/** undefined: the header is invalid, so no line would parse. */
function contextOf(
  problems: readonly Problem[],
  source: Source,
  header: Line,
  protocol: ProtocolDefinition,
): Context | undefined {
  const others = source.lines.slice(1);
  const parse = (lines: readonly Line[]) => parseSource({ ...source, lines: [header, ...lines] }, () => protocol);
  const sound = others.filter(({ number }) => !problems.some(({ line }) => line === number));
  const settings = sound.filter(isSetting);
  // Requests give conditions their keys. One problem can hide another, so fewer lines are tried too.
  for (const some of [[...settings, ...sound.filter(({ text }) => /^@.* C\d+ /.test(text))], settings, []]) {
    const lines = within(some, MAX_CONTEXT_LENGTH);
    const base = parse(lines);
    if (!base.ok) continue;
    const { processes, clients } = base.value;
    const vocabulary = { protocol, cast: [...processes, ...clients], names: shownNamesOf(base.value, protocol) };
    const attempt = (line: string) => {
      const text = repairStatements(line, vocabulary).join(' ');
      const read = parse([...lines, { number: 0, text }]);
      return read.ok ? ok(text) : fail(causeOf(read.error[0]));
    };
    return { protocol, processes, attempt };
  }
  return undefined;
}

function causeOf({ path, message }: Problem = { path: '', message: '' }): string {
  return /^(?:is|must|needs) /.test(message) ? `"${path.split('.').at(-1)}" ${message}` : message;
}

function isSetting({ text }: Line): boolean {
  return STATEMENTS.some((statement) => statement === firstWord(text)[0]);
}

/** The first lines, up to a number of characters. */
function within(lines: readonly Line[], length: number): readonly Line[] {
  let left = length;
  return lines.filter(({ text }) => {
    left -= text.length;
    return left >= 0;
  });
}
