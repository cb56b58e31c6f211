/** Logs whose vector clocks are lists, such as `[2, 0]`. They are given names, and then read like all others. */

import { fail, ok, type Result } from '../../../core/base/result.ts';
import { thousands } from '../../../core/base/words.ts';
import { MAX_LOG_EVENTS, MAX_LOG_EXECUTIONS } from '../imported-log.ts';
import { clockLineOf } from '../log-lines.ts';
import type { MatchedEvent, MatchedLog } from '../match-events.ts';
import { irregular, refusal } from '../reading.ts';
import { type ListEvent, listEvents, stepOf } from './list-events.ts';
import { keyOf, type ListLine, listLines } from './list-lines.ts';
import { brokenRule } from './list-rules.ts';

/** So many characters decide. */
const HEAD = 256 * 1024;
const MAY_HAVE_LIST = /[[(<{⟨]\s{0,40}(?:\d{1,9}[,; ]\s{0,40}|'?\w{1,30}'?[:=,] ?)\d/;
/** The operations of a history also have processes, sends and lists. */
const OPERATION = /:(?:invoke|ok)\b|"(?:invoke|ClientId)"|"type": ?"ok"/;

export function hasListClocks(text: string): boolean {
  const head = text.slice(0, HEAD);
  if (!MAY_HAVE_LIST.test(head) || OPERATION.test(head)) return false;
  if (head.split('\n').some((line) => clockLineOf(line)?.isOwn)) return false;
  return listEvents(listLines(head)).length > 0;
}

/** An event's words may come from several lines, so the result has a text of its own. */
export function* matchLists(written: string): Generator<number, Result<MatchedLog>> {
  const lines = listLines(written);
  if (lines.length > MAX_LOG_EVENTS) return refusal(`the log holds more than ${thousands(MAX_LOG_EVENTS)} events`);
  yield 0.5;
  const runs = listEvents(lines);
  if (runs.length === 0) return refusal('the lists begin as vector clocks, but do not go on as such');
  if (runs.length > MAX_LOG_EXECUTIONS)
    return refusal(`the log holds more than ${thousands(MAX_LOG_EXECUTIONS)} executions`);
  yield 0.8;
  const [broken] = runs.flatMap((run) => brokenRule(run) ?? []);
  if (broken !== undefined) return fail([broken]);
  let text = '';
  const executions = runs.map((run) => {
    const clockOf = namer(run);
    const hosts = new Map(run.map(({ host }) => [keyOf(host), host]));
    const events = run.map((event): MatchedEvent => {
      const { host, line, words } = event;
      text += words;
      return {
        host,
        line,
        onlyFrom: onlyFrom(event, hosts),
        ...clockOf(event),
        from: text.length - words.length,
        to: text.length,
      };
    });
    const places = (run[0]?.clock ?? []).map((_, at) => run.find(({ place }) => place === at)?.host);
    return { label: '', events, places, uncounted: irregular(run.flatMap(({ uncounted }) => uncounted ?? [])) };
  });
  const read = linesOf(lines);
  const isJson = /^\s*\[\s*\{|^\s*\{\s*\n/.test(written);
  const unread = written
    .split('\n')
    .flatMap((one, at) => (isJson || one.trim() === '' || read.has(at + 1) ? [] : at + 1));
  const used = linesOf(runs.flat());
  const eventless = [...read].filter((line) => !used.has(line));
  return ok({ text, executions, unread: irregular(unread), eventless: irregular(eventless) });
}

function linesOf(found: readonly Pick<ListLine, 'line' | 'lineAbove'>[]): ReadonlySet<number> {
  return new Set(found.flatMap(({ line, lineAbove = line }) => [line, lineAbove]));
}

/** After events that are not in the log, any of those may have been the receipt. */
function onlyFrom(event: ListEvent, hosts: ReadonlyMap<string, string>): string | undefined {
  if (event.deed !== 'receive') return stepOf(event) > 1 ? '' : undefined;
  const named = hosts.get(keyOf(event.sender ?? ''));
  return named === event.host ? undefined : named;
}

/** Named clocks count from 1, so a process whose first event leaves its counter at 0 is counted one higher. */
function namer(run: readonly ListEvent[]): (event: ListEvent) => Pick<MatchedEvent, 'clock' | 'fields'> {
  const hosts = new Map(run.map(({ place, host }) => [place, host]));
  const late = new Set(run.filter(({ clock, place }) => clock[place] === 0).map(({ place }) => place));
  return ({ clock, place }) => {
    const entries = clock.flatMap((count, at) =>
      count === 0 && at !== place ? [] : [[hosts.get(at) ?? `place ${at + 1}`, count + Number(late.has(at))]],
    );
    return { clock: JSON.stringify(Object.fromEntries(entries)), fields: { clock: `[${clock.join(', ')}]` } };
  };
}
