/** The kernel's types for messages in flight. */
import type { Json, Micros, TrueTime } from '../../model/scenario.ts';
import type { EventId, LossReason } from '../../model/trace/trace-event.ts';

/** One copy of a message in flight. */
export interface MessageInFlight {
  /** When it arrives or is lost, µs. */
  readonly at: TrueTime;
  /** Breaks ties between messages and timers due at the same time. */
  readonly sequence: number;
  readonly from: number;
  readonly to: number;
  /** Number of the message on its link, from 1. */
  readonly number: number;
  readonly copy: number;
  readonly type: string;
  readonly payload: Json;
  readonly send: EventId;
  readonly sentAt: TrueTime;
  readonly arrivesAt: TrueTime;
  readonly dropReason: LossReason | undefined;
  /** Lane of the claimed sender. Equals `from` unless the message is forged. */
  readonly claimedSender: number;
  /** The transport header; undefined for a plain datagram. */
  readonly segment: Segment | undefined;
}

/** The header that the reliable transport adds to a datagram. */
export interface Segment {
  readonly kind: 'data' | 'ack';
  /** Identifies the stream: the incarnation of the process that sends the data. */
  readonly epoch: number;
  /** For data: the sequence number in the stream, from 1. */
  readonly seq: number;
  /** For acknowledgements: the highest sequence number received in order. */
  readonly ack: number;
  /** When the message was first sent, µs. */
  readonly firstSentAt: number;
  readonly tag: string;
}

/** The faults that target one message. An entry without `copy` applies to every copy. */
export interface MessageFaults {
  readonly extraCopies: number;
  readonly drops: readonly { readonly copy?: number }[];
  readonly delays: readonly { readonly copy?: number; readonly by: Micros }[];
  /** Replaces the network's delay. Such a message is not lost or duplicated by chance either. */
  readonly fixedDelay?: Micros | undefined;
  /** The earlier messages of the link with a fixed delay. They use no draws, so adding one moves no other message. */
  readonly fixedBefore?: number;
}

export type OutgoingMessage = Pick<
  MessageInFlight,
  'from' | 'to' | 'number' | 'type' | 'payload' | 'send' | 'claimedSender' | 'segment'
>;
