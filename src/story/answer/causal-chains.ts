/** Follows the causes of events: what a piece of work sets off, and what it waits for. Events stand for their handlers. */

import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { Aligned } from '../path/alignment.ts';

const MAX_READ = 30_000;

/** The event at which a client begins the job; undefined if it is no operation, or was never sent. */
export function startOf(
  trace: Trace,
  { process, from, readyAt = from, until = Infinity, isUnsent }: Job,
): EventId | undefined {
  if (isUnsent) return undefined;
  return trace
    .calls(trace.countAt(readyAt - 1))
    .find((id) => trace.kind(id) === 'invoke' && trace.lanes[trace.lane(id)] === process && trace.at(id) <= until);
}

/** All that `root` leads to up to `until`. A timer that the other run has too is routine, and leads nowhere. */
export function setOffBy({ run: { trace }, likeness }: Aligned, root: EventId, until: TrueTime): ReadonlySet<EventId> {
  const events = new Set([root]);
  const end = Math.min(trace.countAt(until), root + MAX_READ);
  for (let id = root + 1; id < end; id += 1) {
    const isRoutine = trace.kind(id) === 'timer' && trace.at(id) > trace.at(root) && likeness(id) === 'same';
    if (events.has(trace.cause(id)) && !isRoutine && trace.kind(id) !== 'invoke') events.add(id);
  }
  return events;
}

/** The chain of causes that ends with `end`, back to the time `from`. Each event has the time since its cause. */
export function waitedFor(trace: Trace, end: EventId, from: TrueTime): ReadonlyMap<EventId, Micros> {
  const waits = new Map<EventId, Micros>();
  for (let id = end; id >= 0 && trace.at(id) >= from && waits.size < MAX_READ; id = trace.cause(id))
    waits.set(id, trace.at(id) - Math.max(trace.cause(id) < 0 ? 0 : trace.at(trace.cause(id)), from));
  return waits;
}
