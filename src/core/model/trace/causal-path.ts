/** Finds the chain of messages that shows that one event happened before another. */

import { compare } from './causality.ts';
import { lightCone } from './light-cone.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

export interface Hop {
  readonly send: EventId;
  readonly receive: EventId;
}

/**
 * The messages by which knowledge of `a` first reached `b`, with at most one hop per lane. Empty if both events are on
 * one process. undefined if `a` did not happen before `b`, or if the trace does not record the messages.
 */
export function causalPath(trace: Trace, a: EventId, b: EventId): readonly Hop[] | undefined {
  if (compare(trace, a, b) !== 'before') return undefined;
  const { future } = lightCone(trace, a);
  const hops: Hop[] = [];
  let event = b;
  while (trace.lane(event) !== trace.lane(a)) {
    // The first event on this lane in the future of `a` must be a receive.
    const receive = future[trace.lane(event)] ?? -1;
    const send = receive < 0 || trace.kind(receive) !== 'receive' ? -1 : trace.cause(receive);
    if (send < 0 || (!trace.timeless && trace.kind(send) !== 'send') || send >= event) return undefined;
    hops.unshift({ send, receive });
    event = send;
  }
  return hops;
}
