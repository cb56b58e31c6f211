/**
 * Converts a small log with vector clocks to a sheet. The sheet is simulated, and returned only if the simulated
 * timestamps match those in the log.
 */
import * as strings from '#strings/log-diagram.ts';
import { shortened as areShortened } from '#strings/sequence.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { joined } from '../../core/base/words.ts';
import type { Mark } from '../../core/model/mark.ts';
import { clockText, readClock } from '../../core/model/trace/logical-clock.ts';
import {
  MAX_MARK_LENGTHS,
  MAX_NOTES_LENGTH,
  MAX_PROCESSES,
  MAX_TITLE_LENGTH,
  MAX_WORDS_LENGTH,
} from '../../core/scenario/limits.ts';
import { parseScenario } from '../../core/scenario/text-or-json.ts';
import { runToEnd, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { ImportedExecution, ImportedLog } from '../../interop/logs/imported-log.ts';
import { type LoggedEvent, loggedEvents, placesOf, stepsOf } from '../../interop/logs/log-steps.ts';
import { labelText, printable, sheetLines, shortened } from '../../interop/sequences/sheet/sheet-lines.ts';
import { lanesOf, sheetText } from '../../interop/sequences/sheet/sheet-text.ts';
import { load, loaded } from '../../protocols/loading.ts';
import { eventQuery } from '../../story/marks/mark-query.ts';

export interface LogDiagram {
  /** A scenario, as JSON. */
  readonly text: string;
  readonly notes: string;
}

/** A longer log is easier to read in the log view, which has a search and zooms. */
export const MAX_DIAGRAM_EVENTS = 100;

/** A failure is a sentence that says why the log is not a diagram. */
export async function logDiagram(
  log: ImportedLog,
  execution: ImportedExecution,
  name: string,
): Promise<Result<LogDiagram, string>> {
  const obstacle = obstacleIn(execution);
  if (obstacle !== undefined) return fail(obstacle);
  const protocol = await load('vector').catch(() => undefined);
  if (protocol === undefined) return fail(strings.notFetched);
  const events = loggedEvents(log, execution);
  const lanes = lanesOf(placesOf(execution).map((host, at) => host ?? strings.unnamed(at + 1)));
  const ids = lanes.map(({ id }) => id);
  const title = shortened(printable(name), MAX_TITLE_LENGTH);
  const notes = shortened(notesOn(log, execution, events), MAX_NOTES_LENGTH);
  const sheet = { title, notes, lanes, view: 'down rows', ...sheetLines(stepsOf(events), ids) };
  const scenario = parseScenario(sheetText(sheet), loaded);
  if (!scenario.ok) return fail(strings.notValid(scenario.error[0]?.message ?? ''));
  const marks = receiptLabels(runToEnd(scenario.value, protocol), events);
  return marks.ok ? ok({ text: sheetText({ ...sheet, marks: marks.value }), notes }) : marks;
}

/**
 * Why the execution cannot become a diagram, or undefined. An irregular log is rejected because the log parser has
 * corrected its clocks, so a run could not be checked against them.
 */
function obstacleIn(execution: ImportedExecution): string | undefined {
  const { length, line, cause, sends, missingCounts, repeatedCounts, firstCompleted, undetermined } = execution;
  const processes = placesOf(execution).length;
  if (length > MAX_DIAGRAM_EVENTS) return strings.tooManyEvents(MAX_DIAGRAM_EVENTS);
  if (processes < 2 || processes > MAX_PROCESSES) return strings.processesNeeded(MAX_PROCESSES);
  if (missingCounts.count > 0) return strings.eventsMissing(missingCounts.first);
  const irregular = execution.uncounted?.first || repeatedCounts.first || firstCompleted;
  if (irregular > 0) return strings.otherRule(irregular);
  if (undetermined > 0) return strings.senderUnknown;
  const relay = line.find((_, event) => sends[event] === 1 && cause[event] !== -1);
  return relay === undefined ? undefined : strings.receivesAndSends(relay);
}

/** Checks each timestamp of the run against the logged clock, and returns marks that label the receive events. */
function receiptLabels(run: Simulation, events: readonly LoggedEvent[]): Result<readonly Mark[], string> {
  const stamps = [...run.trace.steps('stamp')];
  const marks: Mark[] = [];
  for (const [index, event] of events.entries()) {
    const stamp = stamps[index] ?? -1;
    const computed = stamp < 0 ? undefined : readClock(run.trace, stamp, 'vector', true);
    if (computed === undefined || clockText(computed.value) !== clockText(event.clock))
      return fail(strings.otherRule(event.line));
    const text = labelText(event.words, longestLabel(event));
    if (event.cause >= 0 && text !== '') marks.push({ kind: 'label', at: eventQuery(run, stamp), text });
  }
  return ok(marks);
}

function longestLabel({ cause }: LoggedEvent): number {
  return cause < 0 ? MAX_WORDS_LENGTH : MAX_MARK_LENGTHS.label;
}

/** The sheet's notes. They begin with what the sheet omits from the log. */
function notesOn({ unread, eventless }: ImportedLog, execution: ImportedExecution, events: readonly LoggedEvent[]) {
  const left = [unread, eventless].flatMap((lines) => (lines?.count ? lines : []));
  const count = left.reduce((sum, lines) => sum + lines.count, 0);
  const fields = new Set(execution.fields.flatMap(Object.keys).filter((field) => field !== 'clock'));
  const isShortened =
    events.some((event) => labelText(event.words, Infinity).length > longestLabel(event)) ||
    execution.hosts.some((host) => labelText(host, Infinity).length > MAX_MARK_LENGTHS.label);
  return joined([
    count > 0 && strings.linesWithoutEvent(count, Math.min(...left.map(({ first }) => first))),
    fields.size > 0 && strings.fieldsNotDrawn([...fields]),
    isShortened && areShortened,
    strings.fromALog,
  ]);
}
