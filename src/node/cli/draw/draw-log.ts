/** Draws the picture for `lightcone draw LOG`. Guesses and omissions are reported on standard error. */
import { basename } from 'node:path';
import { abridged, count } from '../../../core/base/words.ts';
import { CAUSAL_STEP } from '../../../core/model/trace/trace-event.ts';
import { filterLines, type ShownLines } from '../../../interop/logs/filter-lines.ts';
import type { ImportedLog } from '../../../interop/logs/imported-log.ts';
import { durationOf } from '../../../interop/logs/log-trace.ts';
import { entryOf } from '../../../interop/logs/plain/entry.ts';
import { type LogFile, MAX_PLAIN_LOG_LINES, type PlainLog } from '../../../interop/logs/plain/plain-log.ts';
import { sourceOf } from '../../../media/log/lanes-of.ts';
import { logFacts, plainLogCaveats, plainLogFacts } from '../../../media/log/log-facts.ts';
import { clockedLogPicture, type LogPictureOptions, plainLogPicture } from '../../../media/log/log-picture.ts';
import type { PictureFile } from '../../../media/picture-file.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { InputError, OptionError, orThrow } from '../../api/input-error.ts';
import type { Opened } from '../../api/open-scenario.ts';
import { readChoice, readCount } from '../../api/options.ts';
import type { Arguments } from '../command.ts';
import { openExecution } from '../log-file.ts';
import { nameOf } from '../read-file.ts';
import { printError } from '../stderr.ts';
import { hintedLog } from './hinted-log.ts';
import { LOG_OPTIONS, PLAIN_LOG_OPTIONS } from './log-options.ts';

type Values = Arguments['values'];
type Look = Omit<LogPictureOptions, 'window'>;

const ACCEPTED = [...Object.keys(LOG_OPTIONS), 'from', 'to', 'theme', 'format', 'out'];

/** A small log with vector clocks is returned as a run, which the caller draws like any other. */
export async function drawLog(
  files: readonly LogFile[],
  args: Arguments,
  theme: Look['theme'],
): Promise<PictureFile | Opened> {
  const { positionals, values } = args;
  const log = await hintedLog(files, args);
  const look = { theme, title: abridged(positionals.map((path) => basename(nameOf(path))).join(', ')) };
  const plainOption = Object.keys(PLAIN_LOG_OPTIONS).find((name) => values[name] !== undefined);
  if (!('hints' in log) && plainOption !== undefined)
    throw new OptionError(plainOption, `${plainOption} needs --ignore-clocks: this log has vector clocks`);
  const diagram = 'hints' in log ? undefined : await diagramOf(log, values, look.title);
  if (diagram !== undefined) return diagram;
  const misplaced = Object.keys(values).find(
    (name) => !ACCEPTED.includes(name) && !(name === 'view' && values.view === 'timeline'),
  );
  if (misplaced !== undefined) throw new OptionError(misplaced, `${misplaced} does not apply to a log’s timeline`);
  const picture = 'hints' in log ? drawPlain(log, values, look) : drawClocked(log, values, look);
  if (picture.wordless > 0)
    printError(
      `warning: no room for the words of ${count(picture.wordless, 'hints' in log ? 'line' : 'event')}: draw fewer with --from and --to`,
    );
  return picture;
}

/**
 * Returns undefined if the timeline should be drawn instead. That includes `--from` or `--to` without `--view`, because
 * they then refer to steps on the timeline's axis.
 */
async function diagramOf(log: ImportedLog, values: Values, title: string): Promise<Opened | undefined> {
  const isAsked = values.view === DIAGRAM_FIGURE;
  if (!isAsked && (log.executions.length > 1 || (values.view ?? values.from ?? values.to) !== undefined))
    return undefined;
  const opened = await openExecution(log, chosenExecution(log.executions, values.execution), title);
  if (opened.ok || isAsked) return orThrow(opened);
  printError(`note: ${opened.error}`);
  return undefined;
}

function drawPlain(log: PlainLog, values: Values, look: Look) {
  const execution = chosenExecution(log.executions, values.execution);
  const shown = filterLines(log, execution, {
    ...chosenSpan(values, MAX_PLAIN_LOG_LINES + 1),
    words: values.filter?.toString(),
    process: values.process === undefined ? undefined : readChoice(values.process, 'process', execution.hosts),
  });
  const hidden = execution.length - shown.entries.length;
  if (shown.entries.length === 0)
    throw new InputError('no line of this execution passes --filter, --process, --from and --to');
  printError([...plainLogFacts(shown), ...(hidden > 0 ? [`${hidden} filtered out`] : [])].join(' · '));
  printError(plainLogCaveats(shown));
  printGuess(shown);
  return plainLogPicture(shown, { ...look, window: { from: 0, to: shown.duration } });
}

function drawClocked(log: ImportedLog, values: Values, look: Look) {
  const execution = chosenExecution(log.executions, values.execution);
  const last = durationOf(execution) / CAUSAL_STEP - 1;
  const { from, to } = chosenSpan(values, last);
  // Leave space for the labels of the last events, but never so much that a later step becomes visible.
  const tail = to === last ? 1 + (to - from) / 8 : 0.5;
  printError(logFacts(log, execution).join(' · '));
  return clockedLogPicture(log, execution, {
    ...look,
    window: { from: (from - 0.5) * CAUSAL_STEP, to: (to + tail) * CAUSAL_STEP },
  });
}

function chosenSpan(values: Values, last: number): { readonly from: number; readonly to: number } {
  const from = readCount(values.from, 'from', 1, last) ?? 1;
  return { from, to: readCount(values.to, 'to', from, last) ?? last };
}

function chosenExecution<Execution extends { readonly label: string }>(
  all: readonly Execution[],
  asked: unknown,
): Execution {
  const name = String(asked ?? 1);
  const index = /^\d+$/.test(name) ? Number(name) - 1 : all.findIndex(({ label }) => label.includes(name));
  const execution = all[index];
  if (execution === undefined)
    throw new OptionError(
      'execution',
      `execution takes a number from 1 to ${all.length} or a part of a heading, not "${name}"`,
    );
  if (all.length > 1)
    printError(
      `Execution ${index + 1} of ${all.length} is drawn: ${JSON.stringify(abridged(execution.label))}. --execution chooses another.`,
    );
  return execution;
}

/** Prints how two sample lines were parsed: the first with a process, and the first that names a role. */
function printGuess(shown: ShownLines): void {
  const { log, execution } = shown;
  if (log.lanesFrom === 'files') printError('Each file is read as one process.');
  if (log.lanesFrom === 'nothing') printError('Name a process with --hint process=WORD.');
  const first = Math.max(
    0,
    execution.lane.findIndex((lane) => lane >= 0),
  );
  for (const entry of new Set([first, execution.roles[0]?.entry ?? first])) {
    const read = entryOf(log, execution, entry).tokens.flatMap(({ text, meaning }) =>
      meaning ? `${meaning}=${JSON.stringify(text)}` : [],
    );
    if (read.length > 0) printError(`Read in ${sourceOf(shown, entry)}: ${read.join(' ')}`);
  }
}
