/** Relates drops, delays and duplicates to their messages. One fault on a kind of message has many. */

import type { Fault, Scenario } from '../scenario.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

/** Ascending. `fault` is an index of the scenario's faults. */
export function sendsHitBy(trace: Trace, fault: number): readonly EventId[] {
  const sends: EventId[] = [];
  for (let id = trace.next('fault', 0); id < trace.length; id = trace.next('fault', id + 1))
    if (trace.subject(id) === fault && trace.cause(id) >= 0) sends.push(trace.cause(id));
  return sends;
}

/** The indices of the faults that the trace records on this message. */
export function hitsOn(trace: Trace, send: EventId): readonly number[] {
  const hits: number[] = [];
  for (let id = send + 1; id < trace.length && trace.kind(id) === 'fault' && trace.cause(id) === send; id += 1)
    hits.push(trace.subject(id));
  return hits;
}

/** The faults that name this message, by its address or its kind. */
export function faultsOnSend(trace: Trace, { faults }: Pick<Scenario, 'faults'>, send: EventId): readonly Fault[] {
  const recorded = hitsOn(trace, send);
  return faults.filter(
    (fault, index) => recorded.includes(index) || ('message' in fault && fault.message === trace.address(send)),
  );
}
