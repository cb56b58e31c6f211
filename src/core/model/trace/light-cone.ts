/** The causal past and future of an event. */

import { partitionPoint } from '../../base/count-while.ts';
import type { LightCone } from './causality.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

/** The causal past and future of one ticking event; O(lanes × log events). */
export function lightCone(trace: Trace, event: EventId): LightCone {
  const own = trace.lane(event);
  const counter = own < 0 ? 0 : trace.vector(event, own);
  return {
    event,
    past: trace.lanes.map((_, lane) => pastOn(trace, event, own, lane)),
    future: trace.lanes.map((_, lane) => (own < 0 ? -1 : futureOn(trace, own, counter, lane))),
  };
}

function pastOn(trace: Trace, event: EventId, own: number, lane: number): EventId {
  if (own < 0) return -1;
  const counter = trace.vector(event, lane) - (lane === own ? 1 : 0);
  return counter < 1 ? -1 : trace.tick(lane, counter);
}

/** The first event on `lane` that happened after the `counter`-th event of lane `own`. */
function futureOn(trace: Trace, own: number, counter: number, lane: number): EventId {
  if (lane === own) return counter < trace.tickCount(lane) ? trace.tick(lane, counter + 1) : -1;
  const count = trace.tickCount(lane);
  const unaware = partitionPoint(count, (index) => trace.vector(trace.tick(lane, index + 1), own) < counter);
  return unaware < count ? trace.tick(lane, unaware + 1) : -1;
}

/** The position of `id` relative to the cone. `here` is the cone's own event; `elsewhere` is concurrent with it. */
export function placeIn(trace: Trace, cone: LightCone, id: EventId): 'past' | 'future' | 'here' | 'elsewhere' {
  if (id === cone.event) return 'here';
  const lane = trace.lane(id);
  if (lane < 0) return 'elsewhere';
  const past = cone.past[lane] ?? -1;
  if (past >= 0 && id <= past) return 'past';
  const future = cone.future[lane] ?? -1;
  return future >= 0 && id >= future ? 'future' : 'elsewhere';
}
