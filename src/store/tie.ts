/** Stores the lines that the pointer makes by role and event, so that they mean the same under another seed or delay. */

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
/** A line this close after a tied one was made at the same place, µs. */
const SAME_PLACE = 2_000;

/** A way to write a line, and the time at which it must then begin. */
type Wording<One extends Line> = Written<One> & { readonly at: TrueTime };

export interface Tying {
  /** The event that the lines follow. */
  readonly event?: EventId | undefined;
  readonly isNew: (line: Line) => boolean;
  /** The faults that the edit ends at this time follow the event too. */
  readonly endsAt?: TrueTime;
  /** The processes stay as they are written. */
  readonly keepsTargets?: boolean;
}

/**
 * The run of `edited` with its new lines tied, computed until they have begun. It has confirmed that they hit what was
 * pressed. undefined: they stay as they are.
 */
export function tied(run: Simulation, edited: Scenario, tying: Tying): Simulation | undefined {
  return attempt(run, edited, tying, true) ?? attempt(run, edited, tying, false);
}

/** Like `tied`, for a fault that has been moved. `it` may mean nobody there, so it becomes a role. */
export function retied(run: Simulation, index: number, moved: Fault): Simulation | undefined {
  const edited = changeFault(index, moved)(run.scenario);
  const there = advance(rewind(run, edited)[0], moved.at, MAX_WORK);
  const keepsTargets = !processesIn(moved.staged?.line ?? moved).includes(IT);
  const isNew = (line: Line) => line === there.scenario.faults[index];
  return tied(there, there.scenario, { event: mainEventAt(there, moved.at - 1), isNew, keepsTargets });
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

function attempt(run: Simulation, edited: Scenario, tying: Tying, hasEvents: boolean): Simulation | undefined {
  const checks: { readonly at: TrueTime; readonly holds: (resolved: Scenario) => boolean }[] = [];
  const tie = <One extends Line>(lines: readonly One[], list: 'faults' | 'workload') =>
    lines.map((line, index) => {
      const ending = hasEvents && endedByEvent(run, line, tying);
      if (ending) {
        checks.push({
          at: ending.at,
          holds: ({ faults }) => faults.some((one, place) => place === index && endOf(one) === ending.at),
        });
        return staged(ending, edited);
      }
      if (!tying.isNew(line) || !canBeTied(run, line)) return line;
      const { at, ...written } = (hasEvents && byEvent(run, line, tying)) || byTime(run, line, tying);
      if (isSame(written, writtenOf(line))) return line;
      checks.push({ at, holds: (resolved) => hitsTheSame(resolved[list][index], line, at) });
      return staged(written, edited);
    });
  const scenario = { ...edited, faults: tie(edited.faults, 'faults'), workload: tie(edited.workload, 'workload') };
  const normal = checks.length > 0 ? normalScenario(scenario, run.protocol) : undefined;
  if (!normal?.ok) return undefined;
  const next = advance(rewind(run, normal.value)[0], Math.max(...checks.map(({ at }) => at)), MAX_WORK);
  return checks.every(({ holds }) => holds(next.scenario)) ? next : undefined;
}

/** Moves by hand and drawn events have their order from their times. */
function canBeTied(run: Simulation, line: Line): boolean {
  const written = writtenOf(line);
  const [at] = timesOf(written.line);
  const isDrawn = run.protocol.logicalClock !== undefined || ('kind' in line && isAction(run, line));
  return written.condition === undefined && at <= run.reached + 1 && !isDrawn && !holdAt(run.scenario, at);
}

function byTime<One extends Line>(run: Simulation, one: One, { keepsTargets }: Tying): Wording<One> {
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

function byEvent<One extends Line>(run: Simulation, one: One, tying: Tying): Wording<One> | undefined {
  const { trace } = run;
  const { line } = writtenOf(one);
  const isOnKind = messagesIn(line) !== undefined;
  const address = 'kind' in line && !isOnKind ? aimedAt(line) : undefined;
  const event = address === undefined ? tying.event : findSend(trace, address);
  if (event === undefined) return besideTied(run, one, tying);
  const isPressed = address !== undefined || isOnKind || 'afterEvent' in line;
  const at = trace.at(event);
  const cast = tying.keepsTargets ? line : withRoles(run, line, at, trace.lanes[trace.lane(event)]);
  // With several events in the condition, `it` would be whoever comes last.
  const isSingle = isPressed || processesIn(cast).includes(IT);
  if (event >= MAX_WORK) return undefined;
  const condition = conditionAt(
    run,
    event,
    isSingle ? [] : racesOf(run, event, 'process' in line ? line.process : undefined),
  );
  if (condition === undefined) return undefined;
  if (address !== undefined)
    return { line: { ...startingAt(line, 0), message: `first ${wordText(trace.word(event))}` }, condition, at };
  // The whole step stays, as the picture shows it, unless the press has asked to cut it short.
  const after = 'kind' in line && !isPressed ? 1 : 0;
  return { line: startingAt(without(cast, 'afterEvent'), after), condition, at: isOnKind ? at : at + 1 };
}

/** Ties the end of a fault that the edit has ended. The result's `at` is the time of that end. */
function endedByEvent<One extends Line>(run: Simulation, one: One, { event, endsAt }: Tying): Wording<One> | undefined {
  const { trace, scenario } = run;
  const [from, until] = timesOf(one);
  const isEnded =
    'kind' in one && until !== undefined && until === endsAt && !scenario.faults.some((old) => isSameLine(old, one));
  if (!isEnded || event === undefined || event >= MAX_WORK || from > trace.at(event)) return undefined;
  const ends = conditionFor(run, event, { since: trace.countAt(from - 1) });
  const { line, condition } = writtenOf(one);
  return ends ? { line: { ...without(line, 'until'), ends }, condition, at: trace.at(event) + 1 } : undefined;
}

/** Lines that are made at one place stay together, and in their order. */
function besideTied<One extends Line>(run: Simulation, one: One, tying: Tying): Wording<One> | undefined {
  const { line, at } = byTime(run, one, tying);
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
