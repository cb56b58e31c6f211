/** The outline of an edited run on the axis from before the edit: during a drag, and until its moments are known. */

import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isRoutine } from '../../../story/notable.ts';
import type { Flight } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import { eventsOf, type Outline } from './outline.ts';
import { MAX_FLIGHTS } from './parts.ts';

/** As a share of the width. */
const LEAST_SLANT = 0.01;

/** What the runs share stays. After it, the messages are those that the axis has room for. */
export function keptOutline(outline: Outline, before: Trace, run: Simulation): Outline {
  const { trace, protocol } = run;
  let shared = trace.sharedWith(before);
  // Events that were computed again may still be the same.
  const isAlike = (id: EventId) =>
    trace.at(id) === before.at(id) && trace.kind(id) === before.kind(id) && trace.cause(id) === before.cause(id);
  while (shared < Math.min(trace.length, before.length) && isAlike(shared)) shared += 1;
  const { spacing, span, folds } = outline;
  const from = Math.max(shared === 0 ? 0 : trace.at(shared - 1), span.from);
  const isOpen = (send: EventId) => !folds.some((fold) => trace.at(send) > fold.from && trace.at(send) < fold.to);
  const least = (spacing(span.to) - spacing(span.from)) * LEAST_SLANT;
  const isWide = ({ send, end }: Flight) => end >= 0 && spacing(trace.at(end)) - spacing(trace.at(send)) >= least;
  const open = flightsIn(run, { from, to: span.to }, Infinity, (send) => isOpen(send) && !isRoutine(run, send)) ?? [];
  const changed = open.filter((one) => open.length <= MAX_FLIGHTS / 2 || isWide(one)).slice(0, MAX_FLIGHTS);
  const isShared = ({ end }: Flight) => end >= 0 && end < shared;
  const flights = [...outline.flights.filter(isShared), ...changed.filter((one) => !isShared(one))];
  const stamps = protocol.logicalClock ? trace.steps('stamp', shared, trace.countAt(span.to)).filter(isOpen) : [];
  const events = eventsOf([{ flights, events: [...outline.events.filter((id) => id < shared), ...stamps] }]);
  return { ...outline, flights, events, moments: [] };
}
