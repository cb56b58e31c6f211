/** Writes an action's fault as a line that acts at the playhead, or waits from there on for its target. */
import * as strings from '#strings/topic-controls.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { ordinal } from '../../../core/base/words.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { faultsOnSend } from '../../../core/model/trace/fault-hits.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { normalEdit } from '../../../core/scenario/normal.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { MAX_ORDINAL } from '../../../core/sim/goal/read-goal.ts';
import { messagesIn, processesIn, startingAt, without } from '../../../core/sim/staging/lines.ts';
import { withRolesResolved } from '../../../core/sim/staging/roles.ts';
import { toUnresolvedLine, writtenOf } from '../../../core/sim/staging/written.ts';
import { cutsLinks, isInForce } from '../../../draw/scene/input/partitions.ts';
import { addFault } from '../../../store/edits.ts';
import { whyExcluded } from '../../../story/excluded-fault.ts';
import { titleOf } from '../offers/fault-title.ts';
import { type EditPoint, faultOffer, type Offer } from '../offers/offer.ts';
import { parseLine } from '../offers/parse-line.ts';
import { holdersAmong } from './holders-among.ts';
import { counted, matchingEvents } from './matching-events.ts';
import { isWaitingAt, THEN, waitsOf } from './waiting.ts';

export interface PlacedFault extends Offer {
  /** What it waits for, and whether the run, as far as it is computed, has that still to come. */
  readonly awaits?: { readonly kind: 'role' | 'event' | 'message'; readonly isAhead: boolean };
}

type Placed = Result<PlacedFault, string>;

/** It allows every fault. The run's own model judges the fault once that has its time. */
const ANY_FAULT = { timing: 'asynchronous', process: 'arbitrary' } as const;

/** `text`: a line without its time, or with `when` and one event. */
export function placeFault(run: Simulation, point: EditPoint, text: string): Placed {
  const lenient = { ...point, scenario: { ...point.scenario, model: ANY_FAULT } };
  const parsed = parseLine(lenient, text.startsWith('when ') ? text : `@0s ${text}`);
  const [fault] = parsed.ok ? parsed.value.faults : [];
  if (fault === undefined) return fail(parsed.ok ? text : parsed.error);
  const { line, condition } = writtenOf(fault);
  if (condition !== undefined) return atEvent(run, point, line, condition, 'event');
  const messages = messagesIn(line);
  return messages === undefined ? onProcess(run, point, line) : onMessage(run, point, line, messages);
}

/** The line keeps its roles. If nobody has one of them now, it waits for the next process that gets it. */
function onProcess(run: Simulation, point: EditPoint, line: Fault): Placed {
  const { protocol, scenario, world, at } = point;
  // A fault that has waited for this instant comes first, and may take the role away.
  const { processes } = scenario.faults.some((fault) => fault.at === at) ? worldAt(run, at) : world;
  const holders = holdersAmong(
    protocol,
    processes.filter(({ client }) => !client),
  );
  const plain = withRolesResolved(startingAt(line, at), { holders, clients: scenario.clients, it: undefined });
  if (!plain.ok) {
    if (!protocol.roles.some(({ id }) => id === plain.error)) return fail(strings.nobodyIs(plain.error));
    // 1 µs later, so that the whole step happens in which the process gets the role.
    return atEvent(run, point, startingAt(line, 1), `step role role=${plain.error}`, 'role');
  }
  const isThere = (one: Fault) => isInForce(one, at) && isSame({ ...without(one, 'staged'), at }, plain.value);
  if (cutsLinks(line) && scenario.faults.some(isThere)) return fail(strings.isDoneAlready);
  const { obstacle, note, label } = faultOffer(point, '', plain.value);
  // A fault that the model has shortened would not be what the action's title says.
  const reason = obstacle ?? note;
  const edit = addFault(toUnresolvedLine({ line: startingAt(line, at) }, scenario));
  return reason === undefined ? ok({ title: label, label, edit }) : fail(reason);
}

function onMessage(run: Simulation, point: EditPoint, line: Fault, messages: string): Placed {
  const { what } = counted(messages);
  const ahead = [...matchingEvents(run, `send ${what}`)].filter((send) => run.trace.at(send) >= point.at);
  // A message that the run drops already is no target.
  const isSpared = (send: EventId) => !faultsOnSend(run.trace, run.scenario, send).some(({ kind }) => kind === 'drop');
  const spared = ahead.findIndex(isSpared);
  const message = what === messages ? what : `${ordinal(1 + (spared < 0 ? ahead.length : spared))} ${what}`;
  const fault = toUnresolvedLine({ line: { ...startingAt(line, point.at), message } }, point.scenario);
  return waiting(run, point, fault, { kind: 'message', isAhead: spared >= 0 });
}

/** A condition counts from the start of the run, so it first names the events that have happened. */
function atEvent(run: Simulation, point: EditPoint, line: Fault, event: string, kind: 'role' | 'event'): Placed {
  const { scenario, at } = point;
  const isNamed = processesIn(line).every((word) => scenario.processes.includes(word));
  const obstacle = isNamed && !messagesIn(line) ? faultOffer(point, '', startingAt(line, at)).obstacle : undefined;
  if (obstacle !== undefined) return fail(obstacle);
  const { count, what } = counted(event);
  const all = [...matchingEvents(run, what)];
  const past = all.filter((id) => id < point.world.events).length;
  const skipped = Array.from({ length: Math.ceil(past / MAX_ORDINAL) }, (_, part) => {
    const size = Math.min(past - part * MAX_ORDINAL, MAX_ORDINAL);
    return size === 1 ? what : `${ordinal(size)} ${what}`;
  });
  const condition = [...skipped, event].join(THEN);
  const placed = waiting(run, point, toUnresolvedLine({ line, condition }, scenario), {
    kind,
    isAhead: all.length >= past + count,
  });
  // A scenario limits the length and the cost of its conditions.
  return !placed.ok || normalEdit(scenario, placed.value.edit(scenario), run.protocol).ok
    ? placed
    : fail(strings.isTooLateToWait);
}

function waiting(run: Simulation, point: EditPoint, fault: Fault, awaits: Required<PlacedFault>['awaits']): Placed {
  const excluded = whyExcluded(fault, point.scenario);
  if (excluded !== undefined) return fail(excluded);
  const isAlike = (other: Fault | undefined) => other !== undefined && isSame(gistOf(other), gistOf(fault));
  const earlier = waitsOf(run).find(
    (wait) =>
      isWaitingAt(wait, Math.max(point.world.at, Math.min(wait.from, point.at))) &&
      isAlike(run.scenario.faults[wait.fault]),
  );
  if (earlier !== undefined) return fail(strings.waitsAlready(earlier.text));
  const label = titleOf(point, fault);
  return ok({ title: label, label, edit: addFault(fault), awaits });
}

/** What a fault does, without its time and its counts. */
function gistOf(fault: Fault): Fault {
  const line = startingAt(writtenOf(fault).line, 0);
  return 'message' in line ? { ...line, message: counted(line.message).what } : line;
}
