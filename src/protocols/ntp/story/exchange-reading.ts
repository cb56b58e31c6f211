/** The exchange under way at the playhead, read off a trace: its four timestamps, as far as they have been taken. */
import { type EventId, type ProcessId, present, type Trace, type TrueTime } from '../../toolkit.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';

export interface Timestamp {
  readonly event: EventId;
  readonly at: TrueTime;
  /** By the clock of the process that took it, µs. */
  readonly reading: number;
}

export interface ExchangeReading {
  readonly client: ProcessId;
  readonly server: ProcessId;
  /** T1 to T4; fewer where a message is lost. */
  readonly timestamps: readonly Timestamp[];
}

/** The client that asked or decided last: the sentence of the moment is about it. */
export function latestClient(trace: Trace, events: number): ProcessId | undefined {
  for (let id = events - 1; id >= 0; id -= 1) {
    const step = stepAt(trace, id);
    if (step !== undefined && step.name !== 'exchange') return step.process;
  }
  return undefined;
}

export function readExchange(trace: Trace, request: EventId): ExchangeReading {
  const [client, server] = [trace.from(request), trace.to(request)];
  const round = payloadAt('Request', trace, request)?.round;
  const arrival = next(trace, request, (id) => trace.kind(id) === 'receive' && trace.cause(id) === request);
  const reply = next(
    trace,
    arrival,
    (id) =>
      trace.kind(id) === 'send' &&
      trace.from(id) === server &&
      trace.to(id) === client &&
      payloadAt('Reply', trace, id)?.round === round,
  );
  const end = next(trace, reply, (id) => trace.kind(id) === 'receive' && trace.cause(id) === reply);
  return {
    client: present(trace.lanes[client], 'process of the lane'),
    server: present(trace.lanes[server], 'process of the lane'),
    timestamps: [request, arrival, reply, end]
      .filter((event) => event !== undefined)
      .map((event) => ({ event, at: trace.at(event), reading: trace.clock(event) })),
  };
}

/** Events looked at for the rest of an exchange: a lost message is not sought in the whole run. */
const FARTHEST = 2000;

function next(trace: Trace, from: EventId | undefined, is: (id: EventId) => boolean): EventId | undefined {
  if (from === undefined) return undefined;
  const end = Math.min(trace.length, from + FARTHEST);
  for (let id = from + 1; id < end; id += 1) if (is(id)) return id;
  return undefined;
}
