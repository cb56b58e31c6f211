/** A process can handle many inputs in one instant, as after a pause. The picture shows only the result of the last. */

import * as strings from '#strings/moments.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { worldAfterStep } from '../../core/sim/engine/step-world.ts';
import type { Telling } from '../../core/sim/protocol/telling.ts';
import type { World } from '../../core/sim/world.ts';
import { handlerOf } from '../find-messages.ts';
import { faultOccurrencesAt } from './fault-occurrences.ts';
import { fittingAt, isSlide } from './fit.ts';

/** The last step of the instant in which the event's process, on a later input, changes its role or repeats the step. */
function overtakingStep(trace: Trace, event: EventId): EventId | undefined {
  const kind = trace.kind(event);
  if (!['step', 'send', 'receive', 'timer'].includes(kind)) return undefined;
  const isOnLaterInput = (id: EventId) => trace.lane(id) === trace.lane(event) && handlerOf(trace, id) > event;
  const last = (name: string) => trace.steps(name, event, trace.countAt(trace.at(event))).findLast(isOnLaterInput);
  return last('role') ?? (kind === 'step' ? last(trace.word(event)) : undefined);
}

/** The world that an event's sentence may read. */
export function worldOfEvent(run: Simulation, event: EventId): World {
  return overtakingStep(run.trace, event) === undefined
    ? passingWorld(run, run.trace.at(event))
    : worldAfterStep(run, event);
}

/** Adds the overtaking step where the sentence speaks of a role that does not last, so that it ends as the picture does. */
export function withSequel(run: Simulation, event: EventId, told: Telling): Telling {
  const { trace, protocol } = run;
  const later = overtakingStep(trace, event);
  // To repeat a harmful step does not undo the harm.
  if (later === undefined || (told.weight === 'harm' && trace.word(later) !== 'role')) return told;
  // A slide has no room for a third sentence beside that of a fault.
  if (isSlide(run, trace.at(event)) && faultOccurrencesAt(run, trace.at(event)).length > 0) return told;
  const handler = handlerOf(trace, event);
  const takesRole = (id: EventId) => trace.word(id) === 'role' && trace.cause(id) === handler;
  const wakesInOldRole = (id: EventId) => trace.kind(id) === 'resume' && trace.word(later) === 'role';
  const isBrief = trace
    .landmarks(trace.countAt(trace.at(event) - 1), later)
    .some((id) => trace.lane(id) === trace.lane(event) && (takesRole(id) || wakesInOldRole(id)));
  // A timer of length 0 only continues the step that set it.
  if (!isBrief || trace.cause(handlerOf(trace, later)) === handler) return told;
  const sequel = protocol.sentence(trace.seen(later));
  if (sequel === undefined || sequel === protocol.sentence(trace.seen(event))) return told;
  return { ...told, text: fittingAt(run, trace.at(event), [told.text, strings.rightAfter(sequel)], [told.text]) };
}
