/** Reads logs without vector clocks: guesses rules, adds the user's, and applies them to every line. */

import type { Pieces } from '../../../core/base/pieces.ts';
import { ok, type Result } from '../../../core/base/result.ts';
import { thousands } from '../../../core/base/words.ts';
import { MAX_LOG_EXECUTIONS, MAX_LOG_HOSTS } from '../imported-log.ts';
import { refusal, reporting } from '../reading.ts';
import { finderOf } from './find.ts';
import { guessRules, soleMember } from './guess.ts';
import { hostsOf, settleHosts, settleNamelessFiles, sortedHosts } from './hosts.ts';
import { settleParts } from './joined-parts.ts';
import { hasFileRule, NO_HINTS, rulesInForce } from './log-hints.ts';
import { entriesOf, groupSections, mergeByTime } from './merge.ts';
import {
  type LogFile,
  type LogHints,
  MAX_PLAIN_LOG_BYTES,
  MAX_PLAIN_LOG_LINES,
  type PlainExecution,
  type PlainLog,
} from './plain-log.ts';
import { rolesOf } from './roles.ts';
import { cleanText, SAMPLE_LINES, sampleOf } from './sample.ts';
import { type Entry, LINES_PER_SLICE, type Section, sectionsOf } from './sections.ts';
import { shapeOf } from './shape.ts';
import { joinedFiles, oldestFirst } from './time-order.ts';

/** The share of the work that is done when all entries are found. */
const FIRST_PASS = 0.6;

/** Reads in slices: yields how much of the work is done, from 0 to 1. */
export function* readPlainLog(
  files: readonly LogFile[],
  hints: LogHints = NO_HINTS,
): Generator<number, Result<PlainLog>> {
  const refused = plainLogTooLarge(files.reduce((sum, { text }) => sum + text.length, 0));
  if (refused !== undefined) return refusal(refused);
  if (files.length > MAX_LOG_HOSTS) return tooMany('files', MAX_LOG_HOSTS);

  const texts = files.map((file) => cleanText(file.text));
  const text = [...texts, ''].join('\n');
  if (hasTooManyLines(texts)) return tooMany('lines', MAX_PLAIN_LOG_LINES);
  const paths = files.map(({ path }) => path);
  yield 0;
  const samples = texts.map((one) => sampleOf(one, SAMPLE_LINES / files.length));
  const rules = rulesInForce(guessRules(samples, hints.refused), hints);
  const sections: Section[][] = [];
  let from = 0;
  for (const [file, { length }] of texts.entries()) {
    const reading = sectionsOf(text, { from, to: from + length + 1 }, file, rules);
    sections.push(yield* reporting(reading, (offset) => (FIRST_PASS * offset) / text.length));
    from += length + 1;
  }
  const entries = entriesOf(sections.flat());
  if (entries.length === 0) return refusal('the log is empty');
  const mayBeJoined = files.length === 1 && sections[0]?.length === 1 && !hasFileRule(rules);
  const hasParts = mayBeJoined && (yield* reporting(settleParts(entries, finderOf(rules, 'time')), () => FIRST_PASS));
  const lanesFrom = hasParts ? 'lines' : settleHosts(entries, paths, rules, soleMember(samples.flat()));
  if (files.length > 1 && lanesFrom === 'lines' && !hasFileRule(hints.refused)) settleNamelessFiles(entries, paths);
  if (hostsOf(entries).length > MAX_LOG_HOSTS) return tooMany('processes', MAX_LOG_HOSTS);
  const groups = groupSections(sections, paths);
  if (groups.length > MAX_LOG_EXECUTIONS) return tooMany('executions', MAX_LOG_EXECUTIONS);
  const log = { text, paths, hints, rules, lanesFrom, hasParts, shape: shapeOf(files) };
  const slices = (Math.min(files.length, 2) * entries.length) / LINES_PER_SLICE + groups.length;
  const progress = (_: undefined, slice: number) => Math.min(1, FIRST_PASS + ((1 - FIRST_PASS) * slice) / slices);
  return ok(yield* reporting(withExecutions(log, groups), progress));
}

/** What a person is told of files of so many bytes together; undefined: they may be read. */
export function plainLogTooLarge(bytes: number): string | undefined {
  if (bytes <= MAX_PLAIN_LOG_BYTES) return undefined;
  const size = (bytes / 1024 / 1024).toFixed(1);
  return `the log is too large: ${size} MB, and at most ${MAX_PLAIN_LOG_BYTES / 1024 / 1024} MB are read`;
}

function hasTooManyLines(texts: readonly string[]): boolean {
  let lines = 0;
  for (const text of texts)
    for (let end = text.indexOf('\n'); end >= 0 && lines <= MAX_PLAIN_LOG_LINES; end = text.indexOf('\n', end + 1))
      lines += 1;
  return lines > MAX_PLAIN_LOG_LINES;
}

function* withExecutions(log: Omit<PlainLog, 'executions'>, groups: readonly Section[][]): Pieces<PlainLog> {
  const executions: PlainExecution[] = [];
  const findTime = finderOf(log.rules, 'time');
  for (const written of groups) {
    const turned = written.map((section) => oldestFirst(section, findTime));
    const sections = turned.flatMap((section) => joinedFiles(section, findTime));
    const merged = sections.length > 1 ? yield* mergeByTime(sections, findTime) : undefined;
    const entries = merged ?? entriesOf(sections);
    const columns = columnsOf(entries);
    executions.push({
      label: sections[0]?.label ?? '',
      isReversed: turned.some((section) => !written.includes(section)),
      isMerged: merged !== undefined,
      ...columns,
      ...(yield* rolesOf(log, entries, columns.hosts)),
    });
  }
  return { ...log, executions };
}

function columnsOf(
  entries: readonly Entry[],
): Omit<PlainExecution, 'label' | 'isReversed' | 'isMerged' | 'roles' | 'mixedRoles'> {
  const hosts = sortedHosts(hostsOf(entries));
  const lanes = new Map<string | undefined, number>(hosts.map((host, lane) => [host, lane]));
  const column = (value: (entry: Entry) => number) => new Int32Array(entries.map(value));
  return {
    hosts,
    length: entries.length,
    lane: column(({ host }) => lanes.get(host) ?? -1),
    from: column(({ from }) => from),
    to: column(({ to }) => to),
    file: column(({ file }) => file),
    line: column(({ line }) => line),
  };
}

function tooMany(things: string, most: number): Result<never> {
  return refusal(`the log has too many ${things}: at most ${thousands(most)} are read`);
}
