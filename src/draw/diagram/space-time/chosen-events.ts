/** Picks the messages and events that a run's diagram shows, and joins those that share a dot. */

import * as strings from '#strings/diagram.ts';
import { own } from '../../../core/base/own.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import { isOwnStamp, type Joined, joinsDot } from '../../../story/drawn/dots.ts';
import { leadingRole } from '../../../story/leading-role.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import { isRoutine } from '../../../story/notable.ts';
import { stepLabelOf } from '../../timeline/labels/step-labels.ts';
import { type Flight, firstFrom } from '../../timeline/messages/endings.ts';
import { flightsIn } from '../../timeline/messages/flights.ts';
import type { DiagramChoices } from './choices.ts';

export const MAX_MESSAGES = 200;
export const MAX_EVENTS = 600;

const STATUS_WORDS = { crash: strings.crash, restart: strings.restart, pause: strings.pause, resume: strings.resume };

/** Whether a send is within the span, between shown lanes, and of a chosen kind. */
export function messageTest(run: Simulation, choices: DiagramChoices): (send: EventId) => boolean {
  const { trace } = run;
  const { lanes, from, omitted, hasRoutine } = choices;
  const singles = placedMarks(run).flatMap(({ kind, text, event }) => (kind === 'omit' && !text ? event : []));
  const isShown = trace.lanes.map((id) => lanes.includes(id));
  const showsRoutine = hasRoutine || hasOnlyRoutine(run);
  return (send) =>
    trace.at(send) >= from &&
    [trace.from(send), trace.to(send)].every((lane) => isShown[lane]) &&
    !omitted.includes(trace.word(send)) &&
    !singles.includes(send) &&
    (showsRoutine || !isRoutine(run, send));
}

function hasOnlyRoutine(run: Simulation): boolean {
  const { trace } = run;
  for (let id = trace.next('send', 0); id < trace.length; id = trace.next('send', id + 1))
    if (!isRoutine(run, id)) return false;
  return true;
}

/** undefined: too many. */
export function chosenFlights(run: Simulation, choices: DiagramChoices): readonly Flight[] | undefined {
  const { trace } = run;
  return flightsIn(run, choices, MAX_MESSAGES, messageTest(run, choices))?.map((flight) =>
    flight.end >= 0 && trace.at(flight.end) > choices.to ? { ...flight, end: -1, ending: 'flying' } : flight,
  );
}

/** undefined: too many. */
export function joinedEvents(
  run: Simulation,
  choices: DiagramChoices,
  flights: readonly Flight[],
): readonly Joined[] | undefined {
  const { trace } = run;
  const isDrawn = eventTest(run, choices, flights);
  // By the rules of a clock, a receipt and the send that follows it are two events. In rows, their arrows would meet.
  const splitsReplies = choices.stamps !== 'none' || choices.hasRows;
  const dots: Joined[] = [];
  const open = new Map<number, [EventId, ...EventId[]]>();
  const end = trace.countAt(choices.to);
  for (let id = firstFrom(trace, choices.from); id < end && dots.length <= MAX_EVENTS; id += 1) {
    const lane = trace.lane(id);
    if (trace.kind(id) === 'receive') open.delete(lane);
    if (!isDrawn(id)) continue;
    const dot = open.get(lane);
    if (dot !== undefined && joinsDot(run, id, dot, splitsReplies)) dot.push(id);
    else {
      const next: [EventId] = [id];
      open.set(lane, next);
      dots.push(next);
    }
  }
  return dots.length > MAX_EVENTS ? undefined : dots;
}

/** Whether an event is on a shown lane, and has an arrow, a stamp or words. */
function eventTest(run: Simulation, choices: DiagramChoices, flights: readonly Flight[]): (id: EventId) => boolean {
  const { trace } = run;
  const ends = new Set(flights.flatMap(({ send, end, ending }) => (ending === 'arrived' ? [send, end] : send)));
  const named = placedMarks(run).filter(({ kind, text }) => text && (kind === 'name' || kind === 'label'));
  return (id) => {
    if (!choices.lanes.includes(trace.lanes[trace.lane(id)] ?? '')) return false;
    if (trace.kind(id) === 'send' || trace.kind(id) === 'receive') return ends.has(id);
    return (
      isOwnStamp(run, id) ||
      stepWords(run, id, choices.hasSteps) !== undefined ||
      named.some(({ event }) => event === id)
    );
  };
}

/** Crashes and pauses always have words. Steps are those that the timeline writes, and the taking of a leading role. */
export function stepWords({ trace, protocol }: Simulation, id: EventId, hasSteps: boolean): string | undefined {
  if (trace.kind(id) === 'restart' && trace.word(id) === 'wiped') return strings.restartWithoutDisk;
  if (trace.kind(id) !== 'step') return own(STATUS_WORDS, trace.kind(id));
  if (!hasSteps || isTransportStep(trace, id)) return undefined;
  if (trace.word(id) !== 'role' || trace.at(id) === 0) return stepLabelOf(trace, protocol, id)?.text;
  const { role } = trace.extra(id) as { readonly role?: string }; // the detail of a `role` step
  const leading = leadingRole(protocol);
  return role === leading?.id ? leading?.title : undefined;
}
