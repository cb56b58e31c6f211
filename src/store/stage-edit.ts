/**
 * Rewrites the faults and requests that a press adds as staged lines, which mean the same under another seed or delay
 * (docs/dev/adr/staging.md). Crashing S4 as it wins an election first gives `@168ms crash S4`. Here the time becomes a
 * condition on that event, and S4 becomes `it` or `leader`. A short run then checks that the line still crashes S4.
 */

import { atOnce } from '../core/base/at-once.ts';
import { isSame } from '../core/base/is-same.ts';
import { holdAt } from '../core/hand/play.ts';
import type { Fault, Scenario, TrueTime, Written } from '../core/model/scenario.ts';
import { findSend } from '../core/model/trace/find-send.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { aimedAt, endOf } from '../core/sim/engine/script.ts';
import { advance, rewind, type Simulation } from '../core/sim/engine/simulation.ts';
import { type Line, messagesIn, processesIn, startingAt, timesOf, without } from '../core/sim/staging/lines.ts';
import { IT, isSameLine, isUnresolved, staged, writtenOf } from '../core/sim/staging/written.ts';
import { momentOfInstant } from '../story/moments/moment.ts';
import { isAction } from '../story/origin.ts';
import { wordText } from '../story/staging/event-traits.ts';
import { conditionFor, isRoutineMessage } from '../story/staging/name-event.ts';
import { conditionAt, racesOf } from '../story/staging/name-moment.ts';
import { withRoles } from '../story/staging/name-processes.ts';
import { changeFault } from './edits.ts';

/** A new condition is tested from the start of the run, within the press. Later lines keep their time. */
const MAX_WORK = 60_000;
/** A line this close after a staged one was made at the same place, µs. */
const SAME_PLACE = 2_000;

/** A line in its new form, and the time at which a run must begin it. */
type Rewritten<One extends Line> = Written<One> & { readonly at: TrueTime };

export interface StageOptions {
  /** The event that the lines follow. */
  readonly event?: EventId | undefined;
  readonly isNew: (line: Line) => boolean;
  /** The faults that the edit ends at this time follow the event too. */
  readonly endsAt?: TrueTime;
  /** The processes stay as they are written. */
  readonly keepsTargets?: boolean;
}

/**
 * Returns the run of `edited` with its new lines staged, computed until they have begun. It tries conditions and roles
 * first, and then roles alone. Returns undefined if neither hits what was pressed, so the lines must stay plain.
 */
export function stageNewLines(run: Simulation, edited: Scenario, options: StageOptions): Simulation | undefined {
  return attempt(run, edited, options, true) ?? attempt(run, edited, options, false);
}

/**
 * The same for a fault that has been dragged. It keeps its target, unless that is `it`: the process of the old
 * condition's event, which the fault has now left.
 */
export function stageMovedFault(run: Simulation, index: number, moved: Fault): Simulation | undefined {
  const edited = changeFault(index, moved)(run.scenario);
  const there = advance(rewind(run, edited)[0], moved.at, MAX_WORK);
  const keepsTargets = !processesIn(moved.staged?.line ?? moved).includes(IT);
  const isNew = (line: Line) => line === there.scenario.faults[index];
  return stageNewLines(there, there.scenario, { event: mainEventAt(there, moved.at - 1), isNew, keepsTargets });
}

/** The most telling event at exactly this time, unless a line of the scenario has set that time. */
export function mainEventAt(run: Simulation, at: TrueTime): EventId | undefined {
  const { trace } = run;
  const first = trace.countAt(at - 1);
  if (
    at <= 0 ||
    at > run.reached ||
    first === trace.countAt(at) ||
    (trace.cause(first) < 0 && trace.kind(first) !== 'timer')
  )
    return undefined;
  const told = atOnce(momentOfInstant(run, at))?.event;
  return told ?? (isRoutineAt(run, first, trace.countAt(at)) ? undefined : first);
}

/** Whether the events are only timers and routine messages. */
function isRoutineAt(run: Simulation, first: EventId, end: EventId): boolean {
  for (let id = first; id < end; id += 1)
    if (run.trace.kind(id) !== 'timer' && !isRoutineMessage(run, id)) return false;
  return true;
}

/** Rewrites the lines, and runs the result to check that each begins or ends where it did before. */
function attempt(
  run: Simulation,
  edited: Scenario,
  options: StageOptions,
  usesEvents: boolean,
): Simulation | undefined {
  const checks: { readonly at: TrueTime; readonly holds: (resolved: Scenario) => boolean }[] = [];
  const stageAll = <One extends Line>(lines: readonly One[], list: 'faults' | 'workload') =>
    lines.map((line, index) => {
      const ending = usesEvents && endedByEvent(run, line, options);
      if (ending) {
        checks.push({
          at: ending.at,
          holds: ({ faults }) => faults.some((one, place) => place === index && endOf(one) === ending.at),
        });
        return staged(ending, edited);
      }
      if (!options.isNew(line) || !canBeStaged(run, line)) return line;
      const { at, ...written } = (usesEvents && byEvent(run, line, options)) || byTime(run, line, options);
      if (isSame(written, writtenOf(line))) return line;
      checks.push({ at, holds: (resolved) => hitsTheSame(resolved[list][index], line, at) });
      return staged(written, edited);
    });
  const scenario = {
    ...edited,
    faults: stageAll(edited.faults, 'faults'),
    workload: stageAll(edited.workload, 'workload'),
  };
  const normal = checks.length > 0 ? normalScenario(scenario, run.protocol) : undefined;
  if (!normal?.ok) return undefined;
  const next = advance(rewind(run, normal.value)[0], Math.max(...checks.map(({ at }) => at)), MAX_WORK);
  return checks.every(({ holds }) => holds(next.scenario)) ? next : undefined;
}

/** Moves by hand and drawn events have their order from their times. */
function canBeStaged(run: Simulation, line: Line): boolean {
  const written = writtenOf(line);
  const [at] = timesOf(written.line);
  const isDrawn = run.protocol.logicalClock !== undefined || ('kind' in line && isAction(run, line));
  return written.condition === undefined && at <= run.reached + 1 && !isDrawn && !holdAt(run.scenario, at);
}

/** The line keeps its time, and names its processes by their roles. */
function byTime<One extends Line>(run: Simulation, one: One, { keepsTargets }: StageOptions): Rewritten<One> {
  const { line } = writtenOf(one);
  const [at] = timesOf(line);
  return { line: keepsTargets ? line : withRoles(run, line, lastStateFor(run, one, at)), at };
}

/** A fault comes first in its instant, but after the faults that are there already. */
function lastStateFor({ scenario }: Simulation, line: Line, at: TrueTime): TrueTime {
  return scenario.faults.some((other) => other.at === at) && !scenario.faults.some((other) => other === line)
    ? at
    : Math.max(at - 1, 0);
}

/** The line waits for an event: the send of the message that it hits, or else the event of the press. */
function byEvent<One extends Line>(run: Simulation, one: One, options: StageOptions): Rewritten<One> | undefined {
  const { line } = writtenOf(one);
  const message = 'kind' in line && messagesIn(line) === undefined ? aimedAt(line) : undefined;
  const event = message === undefined ? options.event : findSend(run.trace, message);
  if (event === undefined) return byNeighbour(run, one, options);
  if (event >= MAX_WORK) return undefined;
  return message === undefined ? followEvent(run, line, event, options) : atSend(run, line, event);
}

/** A fault on one message becomes a fault on the first of its kind, counted from that send. */
function atSend<One extends Line>(run: Simulation, line: One, send: EventId): Rewritten<One> | undefined {
  const condition = conditionAt(run, send);
  if (condition === undefined) return undefined;
  const message = `first ${wordText(run.trace.word(send))}`;
  return { line: { ...startingAt(line, 0), message }, condition, at: run.trace.at(send) };
}

function followEvent<One extends Line>(
  run: Simulation,
  line: One,
  event: EventId,
  { keepsTargets }: StageOptions,
): Rewritten<One> | undefined {
  const { trace } = run;
  const at = trace.at(event);
  const isOnKind = messagesIn(line) !== undefined;
  const cutsStep = isOnKind || 'afterEvent' in line;
  const byRole = keepsTargets ? line : withRoles(run, line, at, trace.lanes[trace.lane(event)]);
  // The condition may also wait for concurrent events, but `it` would then be the process of whichever comes last.
  const needsOneEvent = cutsStep || processesIn(byRole).includes(IT);
  const concurrent = needsOneEvent ? [] : racesOf(run, event, 'process' in line ? line.process : undefined);
  const condition = conditionAt(run, event, concurrent);
  if (condition === undefined) return undefined;
  // A fault waits 1 µs, so that the event's whole step happens, as the picture shows it.
  const delay = 'kind' in line && !cutsStep ? 1 : 0;
  return { line: startingAt(without(byRole, 'afterEvent'), delay), condition, at: isOnKind ? at : at + 1 };
}

/** A fault that the edit has ended now ends at the event. The result's `at` is the time of that end. */
function endedByEvent<One extends Line>(
  run: Simulation,
  one: One,
  { event, endsAt }: StageOptions,
): Rewritten<One> | undefined {
  const { trace, scenario } = run;
  const [from, until] = timesOf(one);
  const isEnded =
    'kind' in one && until !== undefined && until === endsAt && !scenario.faults.some((old) => isSameLine(old, one));
  if (!isEnded || event === undefined || event >= MAX_WORK || from > trace.at(event)) return undefined;
  const ends = conditionFor(run, event, { since: trace.countAt(from - 1) });
  const { line, condition } = writtenOf(one);
  return ends ? { line: { ...without(line, 'until'), ends }, condition, at: trace.at(event) + 1 } : undefined;
}

/** The line takes the condition of one that was made at the same place, so that the two keep their order. */
function byNeighbour<One extends Line>(run: Simulation, one: One, options: StageOptions): Rewritten<One> | undefined {
  const { line, at } = byTime(run, one, options);
  const isHere = (time = -1) => time >= 0 && time <= at && at - time <= SAME_PLACE;
  const other = [...run.scenario.workload, ...run.scenario.faults].findLast(
    (some) => some.staged?.met && timesOf(some).some((time) => isHere(time)),
  );
  const { condition, met } = other?.staged ?? {};
  return met && at > met.at ? { line: startingAt(line, at - met.at), condition, at } : undefined;
}

function hitsTheSame(resolved: Line | undefined, pressed: Line, at: TrueTime): boolean {
  const targetOf = (line: Line) =>
    'groups' in line
      ? line.groups.map((group) => group.toSorted())
      : 'message' in line
        ? line.message
        : processesIn(line);
  if (resolved === undefined || timesOf(resolved)[0] !== at) return false;
  return isUnresolved(pressed) || isSame(targetOf(resolved), targetOf(pressed));
}
