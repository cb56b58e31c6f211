/** Reads a log with the hints of the command line. `--hint` points at a word, as a press does on the page. */
import { createContext, Script } from 'node:vm';
import { stalled } from '#strings/import.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { STALL_TIMEOUT_MS } from '../../../interop/logs/imported-log.ts';
import { entryOf } from '../../../interop/logs/plain/entry.ts';
import { NO_HINTS, readLogHints } from '../../../interop/logs/plain/log-hints.ts';
import { type LogFile, type LogHints, MEANINGS, type PlainLog } from '../../../interop/logs/plain/plain-log.ts';
import { readPlainLog } from '../../../interop/logs/plain/read-plain-log.ts';
import { withFilesAsProcesses, withHint } from '../../../interop/logs/plain/with-hint.ts';
import { type AnyLog, readAnyLog } from '../../../interop/logs/read-any-log.ts';
import { InputError, messageOf, OptionError, orThrow } from '../../api/input-error.ts';
import { readChoice } from '../../api/options.ts';
import type { Arguments } from '../command.ts';
import { readFile } from '../read-file.ts';
import { printError } from '../stderr.ts';

const MAX_HINTS_BYTES = 256 * 1024;

export async function hintedLog(files: readonly LogFile[], { values, lists }: Arguments): Promise<AnyLog> {
  const { expression, delimiter } = values;
  const format = {
    ...(typeof expression === 'string' && { expression }),
    ...(typeof delimiter === 'string' && { delimiter }),
  };
  const given = typeof values.hints === 'string' ? await hintsIn(values.hints) : NO_HINTS;
  const hints = values['file-is-process'] ? withFilesAsProcesses(given, true) : given;
  const log = orThrow(
    unlessStalled(readAnyLog(files, { format, hints, ignoresClocks: values['ignore-clocks'] === true })),
  );
  if (!('hints' in log) || !Array.isArray(lists.hint)) return log;
  return lists.hint.reduce((before: PlainLog, hint: string) => {
    const next = pointedAt(before, hint);
    if (isSame(next, before.hints)) printError(`warning: --hint ${hint} changes nothing`);
    return orThrow(atOnce(readPlainLog(files, next)));
  }, log);
}

/** A log may bring its own expression. Only a script's timeout can interrupt one that backtracks. */
function unlessStalled<Value>(work: Generator<number, Value>): Value {
  const script = new Script('work.next()');
  const context = createContext({ work });
  try {
    for (;;) {
      const step: IteratorResult<number, Value> = script.runInContext(context, { timeout: STALL_TIMEOUT_MS });
      if (step.done === true) return step.value;
    }
  } catch (error) {
    if (!messageOf(error).includes('timed out')) throw error;
    throw new InputError(stalled(STALL_TIMEOUT_MS / 1000));
  }
}

async function hintsIn(path: string): Promise<LogHints> {
  const text = orThrow(await readFile(path, MAX_HINTS_BYTES));
  try {
    return orThrow(readLogHints(JSON.parse(text)));
  } catch (error) {
    throw new OptionError('hints', `hints ${path}: ${messageOf(error)}`);
  }
}

/** `MEANING=WORD` means the word's first appearance, and with `@LINE` its first in a line of that number. */
function pointedAt(log: PlainLog, hint: string): LogHints {
  const [, name, word, line] = /^(\w+)=(.+?)(?:@(\d+))?$/.exec(hint) ?? [];
  if (word === undefined) throw new OptionError('hint', `hint takes MEANING=WORD or MEANING=WORD@LINE, not "${hint}"`);
  const meaning = readChoice(name, 'hint', [...MEANINGS, 'none'] as const);
  for (const execution of log.executions) {
    for (let entry = 0; entry < execution.length; entry += 1) {
      if (line !== undefined && execution.line[entry] !== Number(line)) continue;
      if (!log.text.slice(execution.from[entry], execution.to[entry]).includes(word)) continue;
      const token = entryOf(log, execution, entry).tokens.find(({ text }) => text === word);
      if (token) return withHint(log, execution, entry, token.from, meaning === 'none' ? undefined : meaning);
    }
  }
  throw new OptionError(
    'hint',
    `hint ${hint}: ${line === undefined ? 'the log' : `line ${line}`} has no word "${word}"`,
  );
}
