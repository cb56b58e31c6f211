/** A snapshot of the whole system at one moment. Views draw it. */

import type { Address, Json, Micros, ProcessId, Range, TrueTime } from '../model/scenario.ts';
import type { EventId, LossReason } from '../model/trace/trace-event.ts';
import type { ProcessEvent, Snapshot } from './statechart/machine.ts';

export type ProcessStatus = 'up' | 'paused' | 'crashed';

export interface TimerState {
  readonly name: string;
  readonly setAt: TrueTime;
  /** True time at which it fires if the clock rate stays the same. May be in the past for a paused process. */
  readonly dueAt: TrueTime;
  /** It belongs to a reliable link, not to the protocol. */
  readonly ofTransport?: true;
  /** The process that its data names, such as the broker whose session it times. */
  readonly peer?: ProcessId;
}

export interface ProcessState {
  readonly id: ProcessId;
  /** Index of its lane: the protocol's processes first, then the clients. */
  readonly lane: number;
  readonly client: boolean;
  readonly status: ProcessStatus;
  /** For a crashed process, the last snapshot before the crash. */
  readonly snapshot: Snapshot;
  /** The last event handled since the process started, and the snapshot before it. Used by `transitionsTaken`. */
  readonly lastEvent: ProcessEvent | undefined;
  readonly snapshotBefore: Snapshot | undefined;
  readonly stable: unknown;
  /** Local clock: offset in µs, drift in ppm, and its current reading with jumps and without. */
  readonly clock: {
    readonly offset: Micros;
    readonly drift: number;
    readonly reading: number;
    readonly monotonic: number;
  };
  readonly timers: readonly TimerState[];
  readonly lamport: number;
  /** By lane. */
  readonly vector: readonly number[];
  /** The length of its queue, with the message that it works on. */
  readonly queued: number;
  /** Messages that have arrived but are not handled: its queue, then those that came during a pause. */
  readonly inbox: readonly Flight[];
}

/** One direction of a channel. */
export interface LinkState {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly cut: boolean;
  /** Loss, duplication or delay differs from the network's setting. */
  readonly degraded: boolean;
  readonly loss: number;
  readonly duplicate: number;
  readonly delay: Range;
  /** Total number of messages sent on the link. */
  readonly sent: number;
}

/** A message that was sent but is not yet received or lost. */
export interface Flight {
  readonly message: Address;
  /** 1 for the original, 2 and up for further copies. */
  readonly copy: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly type: string;
  readonly payload: Json;
  readonly send: EventId;
  readonly sentAt: TrueTime;
  /** Scheduled arrival. The position on the link is (now − sentAt) / (arrivesAt − sentAt). */
  readonly arrivesAt: TrueTime;
  /** Set if the message will be lost on the way (`endsAt` < `arrivesAt`). */
  readonly loss?: { readonly reason: LossReason; readonly endsAt: TrueTime };
  /** Reliable links only: the receiver already has the message from an earlier copy. */
  readonly superfluous?: true;
  /**
   * `link`: a `hold` keeps it there. On reliable links it may also be queued at the sender for (re)transmission, or at
   * the receiver for reordering.
   */
  readonly waitsAt?: 'sender' | 'link' | 'receiver';
  /**
   * Reliable links only: this is the first message outside the send window, and this many more are queued behind it.
   */
  readonly behind?: number;
}

/** A transport acknowledgement in flight. */
export interface Acknowledgement {
  readonly kind: 'ack';
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** Cumulative: all sequence numbers up to this one have arrived. */
  readonly ack: number;
  /** The `segment` step that sent it. */
  readonly segment: EventId;
  readonly copy: number;
  readonly sentAt: TrueTime;
  readonly arrivesAt: TrueTime;
  readonly loss?: { readonly reason: LossReason; readonly endsAt: TrueTime };
}

export interface World {
  readonly at: TrueTime;
  /** Number of events so far: all ids below it have happened. */
  readonly events: number;
  /** A `hold` is in force. */
  readonly isHeld: boolean;
  readonly processes: readonly ProcessState[];
  readonly links: readonly LinkState[];
  /** Messages on the wire. On reliable links, each copy is listed. */
  readonly flights: readonly Flight[];
  /** A sample of `flights` small enough to draw. It stays stable while their number stays about the same. */
  readonly drawnFlights: readonly Flight[];
  /** The sampling rate of `drawnFlights`; see `isDrawn`. */
  readonly drawnOneIn: number;
  /**
   * Reliable links only: undelivered messages with no copy on the wire. Beyond a send window, only the first is listed.
   */
  readonly undelivered: readonly Flight[];
  /** Reliable links only: acknowledgements on the wire. */
  readonly acknowledgements: readonly Acknowledgement[];
}

/** Multiplicative hash constant: spreads consecutive ids far apart. */
const SCATTER = 0x9e3779b1;

/** Samples one message in `oneIn` by its send event. A message in a sparse sample is also in every denser one. */
export function isDrawn(send: EventId, oneIn: number): boolean {
  return Math.imul(send, SCATTER) >>> 0 < 2 ** 32 / oneIn;
}
