/** What an author's marks add to the timeline's outline, and take from it. */

import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isHidden, marksIn, visibilityIn, visibleProcesses } from '../../../story/marks/visibility.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import type { Need } from './allot.ts';
import type { Part } from './parts.ts';

/** From a marked event to the moment, in ems. */
const ROOM = 8;

/** The events that the marks point to. They are never folded. */
export function markedEvents(trace: Trace, spotlight: Spotlight | undefined): Part {
  const events = marksIn(spotlight?.moment, 'timeline').flatMap(
    ({ kind, event, on = kind === 'name' ? event : undefined }) =>
      kind !== 'hide' && kind !== 'pen' && typeof on === 'number' ? on : [],
  );
  const to = spotlight?.moment.at ?? 0;
  const needs = events
    .map((id) => ({ from: trace.at(id), to, room: ROOM, isCurrent: true }))
    .filter(({ from }) => from < to);
  // Arrows fan out after the first event, so its note needs room before it.
  const first = spotlight?.span.from ?? 0;
  const isNoted =
    first > 0 &&
    needs.every(({ from }) => from >= first) &&
    events.some((id) => trace.at(id) === first && trace.kind(id) !== 'send');
  const lead = isNoted ? [{ from: first - 0.5, to: first, room: ROOM }] : [];
  return { flights: [], events, needs: [...needs, ...lead] };
}

export function visiblePart(trace: Trace, spotlight: Spotlight | undefined, part: Part): Part {
  const visibility = visibilityIn(spotlight?.moment, 'timeline');
  if (visibility.hidden.length === 0) return part;
  const isVisible = (event: EventId) => !isHidden(trace, visibility, event);
  const gone = part.flights.filter(({ send }) => !isVisible(send));
  const isOfGone = ({ from, to }: Need) =>
    gone.some(({ send, end }) => from === trace.at(send) && (end < 0 || to === trace.at(end)));
  return {
    ...part,
    flights: part.flights.filter((one) => !gone.includes(one)),
    events: part.events.filter(isVisible),
    needs: part.needs.filter((need) => !isOfGone(need)),
  };
}

export function hiddenLanes(trace: Trace, spotlight: Spotlight | undefined): readonly number[] {
  const visible = visibleProcesses(trace, visibilityIn(spotlight?.moment, 'timeline')) ?? trace.lanes;
  return trace.lanes.flatMap((id, lane) => (visible.includes(id) ? [] : lane));
}
