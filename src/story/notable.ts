/** Tells routine traffic, such as heartbeats, from the events that matter to a reader. */

import { payloadOf } from '../core/model/trace/payload.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isTransportStep } from '../core/sim/network/transport/steps.ts';

type Run = Pick<Simulation, 'protocol' | 'trace'>;

export function isRoutine({ protocol, trace }: Run, event: EventId): boolean {
  return protocol.isRoutine?.(trace.word(event), payloadOf(trace, event)) === true;
}

/** Whether the event is more than routine traffic and its timers. */
export function isNotable(run: Run, id: EventId): boolean {
  const kind = run.trace.kind(id);
  if (kind === 'send' || kind === 'receive') return !isRoutine(run, id);
  if (kind === 'step') return !isTransportStep(run.trace, id);
  return kind !== 'timer' && kind !== 'lost' && kind !== 'astray' && kind !== 'queued' && kind !== 'moot';
}
