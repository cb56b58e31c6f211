/** Messages that will be sent before the next snapshot. The stage renders them early, hidden. */

import { present } from '../core/base/assert.ts';
import type { Json, TrueTime } from '../core/model/scenario.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { Flight } from '../core/sim/world.ts';
import { SNAPSHOT_INTERVAL_MS } from './snapshot.ts';

/** A limit on the events that are read: at high speeds no single message can be seen. */
const MAX_EVENTS = 200;

/** `speed`: virtual µs per real µs. Messages of reliable links are left out, because they travel as segments. */
export function upcoming({ trace }: Simulation, cursor: number, speed: number): readonly Flight[] {
  if (trace.streams) return [];
  const first = trace.countAt(cursor);
  // A snapshot may come a little late.
  const last = Math.min(trace.countAt(cursor + 2 * SNAPSHOT_INTERVAL_MS * 1000 * speed), first + MAX_EVENTS);
  const arrivals = arrivalsOf(trace, first, last);
  const sends = [...arrivals].sort(([one], [other]) => one - other);
  return sends.map(([id, arrivesAt]) => ({
    message: trace.address(id),
    copy: 1,
    from: present(trace.lanes[trace.from(id)], 'process of the lane'),
    to: present(trace.lanes[trace.to(id)], 'process of the lane'),
    type: trace.word(id),
    payload: trace.extra(id) as Json, // of a send
    send: id,
    sentAt: trace.at(id),
    arrivesAt,
  }));
}

/** The arrival times of messages sent in [first, last), except those that are lost or not computed yet. */
function arrivalsOf(trace: Simulation['trace'], first: EventId, last: EventId): ReadonlyMap<EventId, TrueTime> {
  const arrivals = new Map<EventId, TrueTime>();
  if (first >= last) return arrivals;
  const end = trace.countAt(trace.at(last - 1) + trace.longestFlight);
  for (let id = first + 1; id < end; id += 1) {
    if (trace.kind(id) !== 'receive') continue;
    const send = trace.cause(id);
    if (send >= first && send < last && !arrivals.has(send)) arrivals.set(send, trace.at(id));
  }
  return arrivals;
}
