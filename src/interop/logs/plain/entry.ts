/** One entry as it is shown. Nothing of this is kept in the log. */
import { finderOf } from './find.ts';
import { knownTime } from './known-words.ts';
import { HEADER_PART, type Line, lineAt, overlap, textOf } from './line.ts';
import { hasFileRule } from './log-hints.ts';
import type { Meaning, PlainExecution, PlainLog, Span } from './plain-log.ts';
import { roleFinder } from './role-finder.ts';
import type { Statement } from './role-phrases.ts';
import { unescaped } from './sample.ts';
import { fieldsOf, MAX_WORD, tokensOf } from './tokens.ts';

export interface PlainEntry {
  /** With the lines that continue it. */
  readonly raw: string;
  /** The message of its first line, without time, level and prefixes. */
  readonly words: string;
  /** As written. */
  readonly time: string | undefined;
  /** The words of its first line that can be pointed at, from left to right. They do not overlap. */
  readonly tokens: readonly EntryToken[];
}

/** Its offsets are in `raw`. */
export interface EntryToken extends Span {
  readonly text: string;
  readonly meaning: Meaning | undefined;
}

export function entryOf(log: PlainLog, execution: PlainExecution, index: number): PlainEntry {
  const raw = log.text.slice(execution.from[index] ?? 0, execution.to[index] ?? 0);
  const line = lineAt(raw, 0);
  const time = finderOf(log.rules, 'time')(line);
  const host = execution.hosts[execution.lane[index] ?? -1];
  const said = host === undefined ? undefined : roleFinder(log, execution.hosts)(line, host);
  return {
    raw,
    words: wordsOf(line, time),
    time: time && textOf(line, time),
    tokens: pointableTokens(log, line, said),
  };
}

function pointableTokens(log: PlainLog, line: Line, said: Statement | undefined): EntryToken[] {
  const tokens: EntryToken[] = [];
  const add = (span: Span | undefined, meaning?: Meaning) => {
    if (span === undefined || tokens.some((token) => overlap(token, span))) return;
    tokens.push({ from: span.from, to: span.to, text: textOf(line, span), meaning });
  };
  const words = tokensOf(line);
  const find = (meaning: Meaning) => finderOf(log.rules, meaning)(line);
  const wholeWord = (span: Span | undefined) => span && (words.find((word) => overlap(word, span)) ?? span);
  add(find('heading'), 'heading');
  if (!hasFileRule(log.rules)) add(find('process'), 'process');
  add(find('time'), 'time');
  add(wholeWord(find('term')), 'term');
  add(wholeWord(said), said?.role);
  const fields = line.isRecord ? fieldsOf(line).filter(({ from, to }) => to - from <= MAX_WORD) : [];
  for (const span of [line.prefix, knownTime(line), ...words, ...fields]) add(span);
  return tokens.sort((one, other) => one.from - other.from);
}

/** A header goes on after a tag or a thread: `[raft] 10:00:02 [INFO]`. */
const REST_OF_HEADER = new RegExp(
  String.raw`^(?:(?:\[[^\]]{0,60}\]|\d+(?::[A-Z])? )?[\s[-]{0,9}(?:${HEADER_PART}) {0,4}[\]:]{0,2}\s{0,9}){1,4}(?:- )?`,
);

/** log4j's thread, class and line: `[Worker[3]:Peer@12] - `. */
const THREAD = /^\[.{1,200}?[@:]\d+\] - /;

/** Spring Boot's context, process id, thread and logger: `[shop,4b1f] 812 --- [main] o.s.Shop : `. */
const SPRING = /^(?:\[[^\]]{0,200}\] )?\d+ --- (?:\[[^\]]{0,100}\] ){1,3}\S+ +: /;

/** Python's logger, in `INFO:shop.cart:` and in `shop.cart - INFO - `. */
const PYTHON = { level: /(?:DEBUG|INFO|WARNING|ERROR|CRITICAL):$/, name: /^[\w.]{1,80}:(?! )/ };
const NAME_AND_LEVEL = /^[\w.]{1,80}(?: - |:| {1,20})(?:DEBUG|INFO|WARNING|ERROR|CRITICAL)(?: - |: ?| {1,9})/;

export function wordsOf(line: Line, time: Span | undefined): string {
  const message = textOf(line, line.message);
  if (line.isRecord) return unescaped(message).trim();
  const beginsWithTime =
    time !== undefined && time.from >= line.message.from && !/\w/.test(line.text.slice(line.message.from, time.from));
  const rest = beginsWithTime ? line.text.slice(time.to).replace(/^[\]):]+/, '') : message;
  const isAfterLevel = PYTHON.level.test(line.text.slice(0, line.message.from));
  return (
    rest
      .replace(isAfterLevel ? PYTHON.name : NAME_AND_LEVEL, '')
      .replace(REST_OF_HEADER, '')
      .replace(THREAD, '')
      .replace(SPRING, '')
      // In a table, a separator follows the time.
      .replace(/^[,;]/, '')
      .trim() || line.text.trim()
  );
}
