/**
 * Rewrites a fault as a staged line, which means the same under another seed or delay (docs/dev/adr/staging.md).
 * Crashing S4 as it wins an election gives `@168ms crash S4`. Here the time becomes a condition on that event, and S4
 * becomes `it` or `leader`. A short run then checks that the line still crashes S4 at that time.
 */

import { atOnce } from '../core/base/at-once.ts';
import { isSame } from '../core/base/is-same.ts';
import { holdAt } from '../core/hand/play.ts';
import type { Fault, Micros, TrueTime, Written } from '../core/model/scenario.ts';
import { findSend } from '../core/model/trace/find-send.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { aimedAt } from '../core/sim/engine/script.ts';
import { advance, rewind, type Simulation } from '../core/sim/engine/simulation.ts';
import { messagesIn, processesIn, startingAt, without } from '../core/sim/staging/lines.ts';
import { readRole } from '../core/sim/staging/roles.ts';
import { hasBegun, IT, toUnresolvedLine, writtenOf } from '../core/sim/staging/written.ts';
import { momentOfInstant } from '../story/moments/moment.ts';
import { isAction } from '../story/origin.ts';
import { wordText } from '../story/staging/event-traits.ts';
import { conditionFor, isRoutineMessage } from '../story/staging/name-event.ts';
import { conditionAt, racesOf } from '../story/staging/name-moment.ts';
import { withRoles } from '../story/staging/name-processes.ts';
import { changeFault } from './edits.ts';

/** A new condition is tested from the start of the run, within a press. Later faults keep their time. */
const MAX_WORK = 60_000;
/** The events before a fault among which it may follow one. */
const LOOK_BACK = 500;

/** What a fault is to follow, besides what it follows already. */
export interface Following {
  readonly roles?: boolean;
  readonly event?: EventId | undefined;
}

/** Moves by hand and drawn events have their order from their times. */
export function canFollow(run: Simulation, fault: Fault): boolean {
  const isDrawn = run.protocol.logicalClock !== undefined || isAction(run, fault);
  return hasBegun(fault) && fault.at <= run.reached && !isDrawn && !holdAt(run.scenario, fault.at);
}

/** The roles that could stand for the processes that the fault names. */
export function rolesFor(run: Simulation, fault: Fault): readonly string[] {
  const { line } = writtenOf(fault);
  const { roles = [] } = run.protocol;
  const ids = roles.map(({ id }) => id);
  const titleOf = (word: string) => roles.find(({ id }) => id === readRole(word, ids)?.role)?.title ?? word;
  const words = processesIn(withRoles(run, line, stateBefore(fault)));
  return words.filter((word) => !run.trace.lanes.includes(word) && !processesIn(line).includes(word)).map(titleOf);
}

/** The event that a fault with a time could follow: its message's send, or the last one before it that is not routine. */
export function eventFor(run: Simulation, fault: Fault, within: Micros = fault.at): EventId | undefined {
  const { line, condition } = writtenOf(fault);
  if (condition !== undefined || messagesIn(line) !== undefined) return undefined;
  const message = aimedAt(line);
  const event = message ? findSend(run.trace, message) : (line.afterEvent ?? lastEvent(run, fault.at, within));
  return event !== undefined && event < MAX_WORK && conditionFor(run, event) !== undefined ? event : undefined;
}

/** The staged form of a fault. undefined: there is none that leaves this run as it is. */
export function following(run: Simulation, index: number, wanted: Following): Fault | undefined {
  const fault = run.scenario.faults[index];
  const written = fault && rewritten(run, fault, wanted);
  if (fault === undefined || written === undefined || isSame(written, writtenOf(fault))) return undefined;
  const next = toUnresolvedLine(written, run.scenario);
  const normal = normalScenario(changeFault(index, next)(run.scenario), run.protocol);
  if (!normal.ok) return undefined;
  const at = aimedAt(fault) && wanted.event !== undefined ? run.trace.at(wanted.event) : fault.at;
  const resolved = advance(rewind(run, normal.value)[0], at, MAX_WORK).scenario.faults[index];
  return resolved?.at === at && isSame(targetOf(resolved), targetOf(fault)) ? next : undefined;
}

function rewritten(run: Simulation, fault: Fault, { roles, event }: Following): Written<Fault> | undefined {
  const { trace } = run;
  const { line, condition } = writtenOf(fault);
  const it = event === undefined ? undefined : trace.lanes[trace.lane(event)];
  const cast = roles ? withRoles(run, line, stateBefore(fault), it) : line;
  if (event === undefined) return { line: cast, ...(condition !== undefined && { condition }) };
  // A fault on one message becomes a fault on the first of its kind, counted from that send.
  const kind = aimedAt(line) && { message: `first ${wordText(trace.word(event))}` };
  const cutsStep = kind !== undefined || line.afterEvent !== undefined;
  // The condition may also wait for concurrent events, but `it` would then be the process of whichever comes last.
  const needsOneEvent = cutsStep || processesIn(cast).includes(IT);
  const concurrent = needsOneEvent ? [] : racesOf(run, event, 'process' in fault ? fault.process : undefined);
  const when = conditionAt(run, event, concurrent, fault);
  const delayed = startingAt(without(cast, 'afterEvent'), cutsStep ? 0 : fault.at - trace.at(event));
  return when === undefined ? undefined : { line: { ...delayed, ...kind }, condition: when };
}

/** A fault comes first in its instant. */
function stateBefore({ at }: Fault): TrueTime {
  return Math.max(at - 1, 0);
}

/** The most telling event of the last instant that is not routine. */
function lastEvent(run: Simulation, before: TrueTime, within: Micros): EventId | undefined {
  const { trace } = run;
  const end = trace.countAt(before - 1);
  const start = Math.max(trace.countAt(before - within - 1), end - LOOK_BACK);
  const telling = Array.from({ length: end - start }, (_, place) => start + place).filter(
    (id) => trace.lane(id) >= 0 && !['timer', 'lost'].includes(trace.kind(id)) && !isRoutineMessage(run, id),
  );
  const last = telling.at(-1);
  if (last === undefined) return undefined;
  return atOnce(momentOfInstant(run, trace.at(last)))?.event ?? telling.find((id) => trace.at(id) === trace.at(last));
}

function targetOf(fault: Fault): unknown {
  if ('groups' in fault) return fault.groups.map((group) => group.toSorted());
  return 'message' in fault ? fault.message : processesIn(fault);
}
