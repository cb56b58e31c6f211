/** Messages as pairs of events: found by bisecting the trace, never by walking all of it. */

import { atOnce } from '../../../core/base/at-once.ts';
import { type Pieces, walk } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { type Flight, firstFrom, sendOf, type Visit } from './endings.ts';
import { finalLosses } from './messages.ts';

/** Calls `visit` for every message whose flight touches `window`, in order of their ends, those without one last. */
export function eachFlight(trace: Trace, window: TimeSpan, reached: TrueTime, visit: Visit): void {
  atOnce(walkFlights(trace, window, reached, visit));
}

export function* walkFlights(trace: Trace, window: TimeSpan, reached: TrueTime, visit: Visit): Pieces {
  const first = firstFrom(trace, window.from);
  const { longestFlight } = trace;
  const sent = trace.countAt(window.to);
  const youngest = firstFrom(trace, reached - longestFlight);
  // On reliable links a message whose copy is lost in the window may be received this much later.
  const last = trace.countAt(window.to + (trace.streams ? 2 : 1) * longestFlight);
  const final = trace.streams && finalLosses(trace, Math.min(first, youngest), last, reached);
  const isEnd = (id: EventId) => {
    const kind = trace.kind(id);
    return kind === 'receive' || (kind === 'lost' && (final === false || final.has(id)));
  };
  yield* walk(first, last, (id) => {
    const send = trace.cause(id) < sent && isEnd(id) ? sendOf(trace, id) : -1;
    if (send >= 0) visit(send, id, trace.kind(id) === 'lost' ? 'lost' : 'arrived');
  });
  // An imported log contains only messages that arrived.
  if (trace.timeless || youngest >= sent) return;
  const ended = new Uint8Array(sent - youngest);
  yield* walk(youngest, trace.length, (id) => {
    if (isEnd(id)) ended[trace.cause(id) - youngest] = 1;
  });
  yield* walk(youngest, sent, (id) => {
    if (ended[id - youngest] === 0 && trace.kind(id) === 'send') visit(id, -1, 'flying');
  });
}

/** Above these counts, the view is aggregated on a canvas, because SVG pans too slowly with software rendering. */
const FEW = { events: 400, flights: 250 } as const;

/** Whether `window` holds more than SVG draws well; looks at no more than `FEW.events` events. */
export function isDense(trace: Trace, window: TimeSpan): boolean {
  const first = firstFrom(trace, window.from);
  const end = trace.countAt(window.to);
  if (end - first > FEW.events) return true;
  let flights = 0;
  for (let id = first; id < end; id += 1) {
    const kind = trace.kind(id);
    if (kind === 'receive' || kind === 'lost') flights += 1;
  }
  return flights > FEW.flights;
}

/** The flights that touch `window` and are wanted, or undefined if there are more than `limit`. */
export function flightsIn(
  { trace, reached }: Pick<Simulation, 'trace' | 'reached'>,
  window: TimeSpan,
  limit: number,
  isWanted: (send: EventId) => boolean,
): readonly Flight[] | undefined {
  const found: Flight[] = [];
  const walking = walkFlights(trace, window, reached, (send, end, ending) => {
    if (found.length <= limit && isWanted(send)) found.push({ send, end, ending });
  });
  while (found.length <= limit) if (walking.next().done) break;
  return found.length > limit ? undefined : found;
}
