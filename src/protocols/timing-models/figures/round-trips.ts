/** Each request with what became of it: its round trip, and whether S1 suspected a process that was up. */

import { type EventId, isDown, type Scan, statesIn, type Trace, type TrueTime, type World } from '../../toolkit.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';
import { timeoutLength, timeoutOf, timingProcess } from '../algorithm/process.ts';

export interface RoundTrip {
  readonly event: EventId;
  readonly at: TrueTime;
  /** True time from the request to its reply, µs; undefined: there is none so far. */
  readonly took: number | undefined;
  readonly suspicion:
    | {
        readonly event: EventId;
        /** What the asker waited, µs of its own clock. */
        readonly timeout: number;
        /** The suspected process was up at that moment. */
        readonly isFalse: boolean;
      }
    | undefined;
}

/** The client's timeout and 2d + r, in µs, and whether its rule gives that time. Here r equals d. */
export function limitsIn(world: World) {
  const [client] = statesIn(timingProcess, world);
  if (client === undefined) return { timeout: 1, bound: 1, isUsual: true };
  const bound = 3 * client.delayBound;
  return { timeout: timeoutOf(client), bound, isUsual: timeoutLength(client) === bound };
}

/** In the order of the requests. */
export function scanRoundTrips(): Scan<readonly RoundTrip[]> {
  const trips = new Map<number, RoundTrip>();
  // After a wipe the client uses its numbers again.
  const replaced: RoundTrip[] = [];
  // A scan may begin in the middle of a run.
  let down: Set<number> | undefined;
  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    down ??= new Set(trace.lanes.flatMap((process, lane) => (isDown(trace, process, trace.at(id) - 1) ? [lane] : [])));
    if (kind === 'crash') down.add(trace.lane(id));
    if (kind === 'restart') down.delete(trace.lane(id));
    const reply = kind === 'receive' ? payloadAt('Reply', trace, id) : undefined;
    const trip = reply && trips.get(reply.request);
    if (reply !== undefined && trip !== undefined && trip.took === undefined)
      trips.set(reply.request, { ...trip, took: trace.at(id) - trip.at });
    const step = stepAt(trace, id);
    if (step?.name !== 'ask' && step?.name !== 'suspect') return;
    const { request, process } = step.detail;
    const asked = trips.get(request);
    if (step.name === 'ask' && asked !== undefined) replaced.push(asked);
    if (step.name === 'ask') trips.set(request, { event: id, at: step.at, took: undefined, suspicion: undefined });
    if (step.name === 'suspect' && asked !== undefined) {
      const isFalse = !down.has(trace.lanes.indexOf(process));
      trips.set(request, { ...asked, suspicion: { event: id, timeout: step.detail.timeout, isFalse } });
    }
  };
  return { read, result: () => [...replaced, ...trips.values()].sort((a, b) => a.event - b.event) };
}
