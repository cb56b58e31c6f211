/** Segments, told apart by what they are for, and the steps that the ends record. */
import type { EventsOf, ProcessId, Tone, WithReading } from '../../toolkit.ts';
import { inMs, message, vocabularyOf } from '../../toolkit.ts';
import type { Segment } from './segment.ts';

/** All have the same header. */
function segment(title: string, tone: Tone, caption = ({ seq }: Segment) => `${title} ${seq}`) {
  return message<Segment>({ title, tone, caption });
}

export const messages = {
  SYN: segment('SYN', 'seeking'),
  'SYN-ACK': {
    ...segment('SYN-ACK', 'seeking', ({ seq, ack }) => `SYN ${seq}, ack ${ack}`),
    direction: 'reply' as const,
  },
  Data: segment('Data', 'leading', ({ seq, data }) => `${seq} “${data.length > 12 ? `${data.slice(0, 11)}…` : data}”`),
  ACK: {
    ...segment('ACK', 'leading', ({ ack, window: room }) => `ack ${ack}, room ${room}`),
    direction: 'reply' as const,
  },
  FIN: segment('FIN', 'following'),
  RST: { ...segment('RST', 'neutral'), direction: 'reply' as const },
};
export type SegmentKind = keyof typeof messages;

/** Why the congestion window changed. */
export type WindowReason = 'slow-start' | 'avoidance' | 'fast-retransmit' | 'recovery' | 'recovered' | 'timeout';

type Range = { readonly from: number; readonly to: number };
export type Accepted = Range & { readonly held: boolean };
export type Delivered = Range & { readonly data: string };
export type Resized = { readonly cwnd: number; readonly ssthresh: number; readonly reason: WindowReason };
export type Sent = Omit<Segment, 'data' | 'checksum'> & {
  readonly length: number;
  readonly again?: boolean;
  readonly probe?: boolean;
};

export const steps = {
  state: (who: ProcessId, { state }: { readonly state: string }) => `${who} is in ${state}`,
  segment: (who: ProcessId, sent: Sent) =>
    `${who} sends ${segmentText(sent)}${sent.probe ? ' as a probe' : sent.again ? ' again' : ''}`,
  deliver: (who: ProcessId, { from, to, data }: Delivered) =>
    `The application of ${who} reads bytes ${from} to ${to}: “${data}”`,
  accept: (who: ProcessId, { from, to, held }: Accepted) =>
    `${who} accepts bytes ${from} to ${to}${held ? ' as out of order' : ''}`,
  discard: (who: ProcessId, { reason }: { readonly reason: string; readonly seq: number; readonly length: number }) =>
    `${who} discards a segment: ${reason}`,
  window: (who: ProcessId, { cwnd, reason }: Resized) =>
    `${who} may have ${bytes(cwnd)} in flight (${reason.replaceAll('-', ' ')})`,
  rtt: (who: ProcessId, { sample, rto }: { readonly sample: number; readonly srtt: number; readonly rto: number }) =>
    `${who} measures a round trip of ${inMs(sample)}; the timeout is now ${inMs(rto)}`,
  open: (who: ProcessId, { connection, iss }: { readonly connection: number; readonly iss: number }) =>
    `${who} begins connection ${connection} with sequence number ${iss}`,
  meet: (who: ProcessId, { irs }: { readonly irs: number }) =>
    `${who} learns the initial sequence number of the other end: ${irs}`,
  abort: (who: ProcessId, { connection, reason }: { readonly connection: number; readonly reason: string }) =>
    `${who} aborts connection ${connection}: ${reason}`,
};

function segmentText({ flags, seq, ack, length }: Sent): string {
  if (length > 0) return `${bytes(length)} with sequence number ${seq}`;
  return flags
    .split(' ')
    .map((flag) => `${flag} ${flag === 'ACK' ? ack : seq}`)
    .join(' and ');
}

export function bytes(count: number): string {
  return count === 1 ? '1 byte' : `${count} bytes`;
}

export type SegmentEvent = EventsOf<typeof messages> & WithReading;
/** Timers, and what the application asks for. */
type OwnEvent = WithReading & { readonly type: 'retransmit' | 'persist' | 'read' | 'close' };
export type TcpEvent = SegmentEvent | OwnEvent;

export const { send, step, messageOf, messageAt, stepOf, stepsIn, lastReceived } = vocabularyOf(messages, steps);
