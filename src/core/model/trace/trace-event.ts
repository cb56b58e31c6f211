/** Events and operations as they appear in the JSON trace (version 1). */
import type { Address, Json, OperationKind, ProcessId, TrueTime } from '../scenario.ts';

/** Position in the trace, from 0. */
export type EventId = number;

export type LossReason = 'loss' | 'cut' | 'dropped' | 'crashed' | 'refused' | 'overflow';

interface Stamped {
  readonly id: EventId;
  /** True time, µs. */
  readonly at: TrueTime;
  /** The event that directly caused this one, if any. */
  readonly cause?: EventId;
  /** Absent for events that belong to no process, such as faults. */
  readonly process?: ProcessId;
  /** The process's local clock, µs. Absent while it is down. */
  readonly clock?: number;
  readonly lamport?: number;
  /** The vector clock by process, without zero entries. */
  readonly vector?: Readonly<Record<ProcessId, number>>;
}

export type EventBody =
  | {
      readonly kind: 'send';
      readonly message: Address;
      readonly to: ProcessId;
      readonly type: string;
      readonly payload: Json;
    }
  | {
      readonly kind: 'receive';
      readonly message: Address;
      readonly from: ProcessId;
      readonly type: string;
      readonly payload: Json;
      /** Present from the second copy of a duplicated message. */
      readonly copy?: number;
    }
  | { readonly kind: 'lost'; readonly message: Address; readonly reason: LossReason; readonly copy?: number }
  /** A message joins its receiver's queue, which then has this `length`. */
  | { readonly kind: 'queued'; readonly message: Address; readonly length: number; readonly copy?: number }
  /** A lost transport acknowledgement. No protocol message is lost with it. */
  | {
      readonly kind: 'astray';
      readonly from: ProcessId;
      readonly to: ProcessId;
      readonly reason: LossReason;
      readonly copy?: number;
    }
  | { readonly kind: 'timer'; readonly timer: string }
  | { readonly kind: 'step'; readonly name: string; readonly detail: Readonly<Record<string, Json>> }
  | { readonly kind: 'crash' | 'pause' | 'resume' }
  /** `wiped`: the process lost its stable storage since it last ran. */
  | { readonly kind: 'restart'; readonly wiped?: true }
  | {
      readonly kind: 'clock';
      readonly offset: number;
      readonly drift: number;
      readonly reason: 'skew' | 'drift' | 'ntp';
    }
  | { readonly kind: 'invoke' | 'respond'; readonly operation: number }
  | { readonly kind: 'fault' | 'moot'; readonly fault: number; readonly phase: 'begin' | 'end' };

export type EventKind = EventBody['kind'];
export type TraceEvent = Stamped & EventBody;

export type OperationInput = Pick<Operation, 'op' | 'key' | 'value' | 'expected' | 'args' | 'via'>;

/** One client operation; times in µs of true time. */
export interface Operation {
  readonly client: ProcessId;
  readonly op: OperationKind;
  readonly key: string;
  /** The server that the client asked first, if the scenario chose it. */
  readonly via?: ProcessId;
  /** Only for an operation that has no key: see `Request`. */
  readonly args?: Readonly<Record<string, Json>>;
  readonly value?: string;
  readonly expected?: string | null;
  readonly invoke: TrueTime;
  /** null if there is no response yet. */
  readonly return: TrueTime | null;
  readonly result: Json;
  readonly status: 'ok' | 'fail' | 'unknown';
}

/** A write from before the run. One that is not finished may still take effect, or never. */
export interface EarlierWrite {
  readonly key: string;
  readonly value: string;
  readonly isFinished: boolean;
}

/** The length of one causal step in a trace without times, in the unit of `at`. */
export const CAUSAL_STEP = 10_000;
