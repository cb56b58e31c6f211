/** The happened-before relation, computed from vector clocks. */

import type { Trace } from './trace.ts';
import type { EventId, EventKind } from './trace-event.ts';

/** For each lane, the last event in the past or the first in the future; −1 if the cone misses the lane. */
export type Frontier = readonly EventId[];

export interface LightCone {
  readonly event: EventId;
  readonly past: Frontier;
  readonly future: Frontier;
}

/** Whether the event increments its process's logical clock. */
export function ticks(trace: Trace, id: EventId): boolean {
  return isTicking(trace.kind(id));
}

/** Whether events of this kind increment their process's logical clock. */
export function isTicking(kind: EventKind): boolean {
  return kind === 'send' || kind === 'receive' || kind === 'timer' || kind === 'step';
}

export type Order = 'before' | 'after' | 'concurrent' | 'same';

/** a → b exactly when V(a) < V(b). */
export function compare(trace: Trace, a: EventId, b: EventId): Order {
  if (a === b) return 'same';
  const laneA = trace.lane(a);
  const laneB = trace.lane(b);
  if (laneA < 0 || laneB < 0) return 'concurrent';
  if (trace.vector(a, laneA) <= trace.vector(b, laneA) && (laneA !== laneB || a < b)) return 'before';
  if (trace.vector(b, laneB) <= trace.vector(a, laneB)) return 'after';
  return 'concurrent';
}
