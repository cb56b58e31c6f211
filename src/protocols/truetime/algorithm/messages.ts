/** What clients and servers say to each other, and the interval that a clock of TrueTime gives. */

import type { EventsOf, OperationKind, ProcessId, WithReading } from '../../toolkit.ts';
import { inMs, message, operationText, present, vocabularyOf } from '../../toolkit.ts';

export type Request = {
  readonly request: number;
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string | null;
};

export const messages = {
  Request: message<Request>({
    tone: 'seeking',
    caption: ({ op, key, value }) => operationText({ op, key, value: value ?? '' }),
  }),
  Reply: message<{ readonly request: number; readonly result: string | null }>({
    reply: true,
    tone: 'leading',
    caption: ({ result }) => (result === null ? 'done' : `is ${result}`),
  }),
  /** Nothing with a timestamp up to this will come from the sender any more (t_safe, §4.1.3). */
  Safe: message<{ readonly until: number }>({ title: 'Safe time', caption: ({ until }) => `safe to ${inMs(until)}` }),
  /** `sent` is on the asker's monotonic clock, and comes back in the reply. */
  ClockProbe: message<{ readonly sent: number }>({ title: 'Clock probe', caption: () => 'what time is it?' }),
  ClockReply: message<{ readonly sent: number; readonly wall: number }>({
    title: 'Clock reply',
    reply: true,
    caption: ({ wall }) => `it is ${inMs(wall, 0)}`,
  }),
};

/** TT.now() (Corbett et al. 2012, §3): true time is between the two, µs. */
export type Interval = { readonly earliest: number; readonly latest: number };

export function intervalAt(wall: number, epsilon: number): Interval {
  return { earliest: wall - epsilon, latest: wall + epsilon };
}

/** A write with its timestamp, and what the clock of its server said when this was recorded. */
export type Stamped = Interval & {
  readonly client: ProcessId;
  readonly request: number;
  readonly key: string;
  readonly value: string | null;
  readonly timestamp: number;
};

/** How far the server's own clock is ahead of a peer's, µs. */
export type Offset = { readonly peer: ProcessId; readonly offset: number };
/** The offsets that the server has found too large. */
export type Stop = { readonly far: readonly Offset[] };

export const steps = {
  prepare: (who: ProcessId, { key, value, timestamp, earliest, latest }: Stamped) =>
    `${who}, between ${inMs(earliest)} and ${inMs(latest)}, gives ${key}=${value} the timestamp ${inMs(timestamp)}`,
  commit: (who: ProcessId, { key, value, timestamp, earliest, latest }: Stamped) =>
    `${who}, between ${inMs(earliest)} and ${inMs(latest)}, commits ${key}=${value} with timestamp ${inMs(timestamp)}`,
  stop: (who: ProcessId, _: Stop) => `${who} stops itself after a check of its clock`,
};

export type ServerEvent = EventsOf<Omit<typeof messages, 'Reply'>> & WithReading;
export type Of<Type extends ServerEvent['type']> = Extract<ServerEvent, { type: Type }>;
export const { send, step, detailOf, lastSent, lastStep, messageAt, stepAt, stepsIn } = vocabularyOf(messages, steps);

/** Which server keeps a key: known to everybody, so that no two servers ever write the same one. */
export function ownerOf(key: string, servers: readonly ProcessId[]): ProcessId {
  let sum = 0;
  for (let index = 0; index < key.length; index += 1) sum += key.charCodeAt(index);
  return present(servers[sum % servers.length], 'server');
}
