/** Sentences on why a staged line (one with a role, a condition or a kind of message) did not act as written. */

import type { Words } from '#say';
import * as strings from '#strings/world.ts';
import { abridged, joined, timeText } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Line, messagesIn } from '../../core/sim/staging/lines.ts';
import { plannedTimeOf } from '../../core/sim/staging/written.ts';
import { endsOf, fateOf } from '../find-messages.ts';
import { captionOf } from '../path/message-words.ts';

/** Why a staged line had no effect in a finished run. Undefined if the line is not staged, or has found its target. */
export function whyStagedLineFailed({ reached }: Simulation, one: Line): Words | undefined {
  if (one.staged === undefined) return undefined;
  const { line, condition = '', missing, isHit } = one.staged;
  const due = plannedTimeOf(one);
  if (due === undefined) return strings.neverTrue(abridged(condition, 80));
  if (due > reached) return strings.comesTooLate;
  if (missing !== undefined) return strings.nobodyHasRole(timeText(due), missing);
  const messages = messagesIn(line);
  return messages && !isHit ? strings.noSuchMessage(abridged(messages, 80)) : undefined;
}

/** The first request that was not made, and why; empty if all were. */
export function tellUnmade(run: Simulation): Words {
  const request = run.scenario.workload.find((one) => whyStagedLineFailed(run, one));
  return request
    ? joined([strings.requestIsNotMade(request.client, request.op), whyStagedLineFailed(run, request)])
    : '';
}

/** The messages that the process sent after the fault's `afterEvent`, and that were lost with the crash. */
export function sendsLostInCrash({ trace }: Pick<Simulation, 'trace'>, fault: Fault): readonly EventId[] {
  if ((fault.kind !== 'crash' && fault.kind !== 'wipe') || fault.afterEvent === undefined) return [];
  const end = trace.countAt(fault.at - 1);
  const lane = trace.lanes.indexOf(fault.process);
  // Do not count a message sent on a cut link, which would be lost anyway.
  const isDropped = (send: EventId) => {
    const fate = fateOf(trace, send);
    return fate === undefined || trace.word(fate) === 'dropped';
  };
  const sends: EventId[] = [];
  for (let id = Math.max(fault.afterEvent + 1, trace.countAt(fault.at - 2)); id < end; id += 1)
    if (trace.kind(id) === 'send' && trace.from(id) === lane && trace.to(id) !== lane && isDropped(id)) sends.push(id);
  return sends;
}

export function tellUnsent(run: Simulation, fault: Fault): Words | undefined {
  const sends = sendsLostInCrash(run, fault).map((id) => ({ caption: captionOf(run, id), ...endsOf(run.trace, id) }));
  const [first] = sends;
  const receivers = new Set(sends.filter(({ caption }) => caption === first?.caption).map(({ to }) => to));
  return first && strings.crashesWithinStep(first.from, strings.messageTo(first.caption, [...receivers]));
}
