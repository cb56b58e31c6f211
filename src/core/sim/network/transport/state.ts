/**
 * The transport state of one process (docs/dev/adr/transport.md). A crash loses undelivered messages but keeps the
 * position in each incoming stream. The state is immutable, because keyframes keep references to it.
 */
import { Queue } from '../../../base/queue.ts';
import type { Json, Scenario } from '../../../model/scenario.ts';
import type { EventId } from '../../../model/trace/trace-event.ts';
import type { TimerOwner } from '../../engine/timers.ts';
import type { ProtocolRuntime } from '../../protocol/runtime.ts';
import type { MessageFaults, MessageInFlight } from '../message.ts';
import type { NetworkState, Sender } from '../network.ts';

/** A protocol message in a send queue, with its sequence number in the stream. */
export interface Entry {
  readonly seq: number;
  /** Number of the message on its link. */
  readonly number: number;
  readonly type: string;
  readonly payload: Json;
  readonly send: EventId;
  readonly sentAt: number;
  /** Lane of the claimed sender. */
  readonly claimedSender: number;
  /** The faults that target this message. They apply to its first transmission. */
  readonly faults: MessageFaults;
  /** Number of copies transmitted so far. */
  readonly copies: number;
  /** Message authentication code; empty unless links are authenticated. */
  readonly tag: string;
}

/** The outgoing stream to one peer. */
export interface Sending {
  readonly next: number;
  /** Transmitted but not yet acknowledged, in order. At most `WINDOW` entries. */
  readonly sent: readonly Entry[];
  /** Messages that do not fit in the window yet, in order. */
  readonly waiting: Queue<Entry>;
  /** Consecutive timeouts without an acknowledgement. Each one doubles the next timeout. */
  readonly backoff: number;
}

/** The incoming stream from one peer. */
export interface Receiving {
  /** Incarnation of the peer that sends this stream. */
  readonly epoch: number;
  readonly expected: number;
  /** Out-of-order segments, sorted by `seq`. */
  readonly held: readonly MessageInFlight[];
}

/** Streams are keyed by the peer's lane. */
export interface Transport {
  readonly sending: Readonly<Record<number, Sending>>;
  readonly receiving: Readonly<Record<number, Receiving>>;
  /** Number of acknowledgements sent by this incarnation, used in draw addresses. */
  readonly acks: number;
}

/** The fields of a process that the transport uses. */
export interface Endpoint extends Sender, TimerOwner {
  readonly incarnation: number;
  transport: Transport;
}

/** The part of the simulation state that the transport uses. */
export interface TransportState extends NetworkState {
  readonly protocol: Pick<ProtocolRuntime, 'transportFlaws' | 'delayOf'>;
  readonly scenario: NetworkState['scenario'] & Pick<Scenario, 'flaws'>;
}

/** Maximum unacknowledged messages per peer. */
export const WINDOW = 32;

export const NEW_TRANSPORT: Transport = { sending: {}, receiving: {}, acks: 0 };

/** Keeps only the positions in incoming streams, so that no message is delivered twice. */
export function afterCrash({ receiving }: Transport): Transport {
  const streams = Object.entries(receiving).map(([peer, stream]) => [peer, { ...stream, held: [] }] as const);
  return { ...NEW_TRANSPORT, receiving: Object.fromEntries(streams) };
}

export function sendingTo(transport: Transport, peer: number): Sending {
  return transport.sending[peer] ?? { next: 1, sent: [], waiting: Queue.empty(), backoff: 0 };
}

export function withSending(transport: Transport, peer: number, sending: Sending): Transport {
  return { ...transport, sending: { ...transport.sending, [peer]: sending } };
}

export function withReceiving(transport: Transport, peer: number, receiving: Receiving): Transport {
  return { ...transport, receiving: { ...transport.receiving, [peer]: receiving } };
}
