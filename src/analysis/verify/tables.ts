/** The types stored in the search's tables: local states, messages, events and reactions. */

import type { Json, ProcessId } from '../../core/model/scenario.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import type { RoleDetail } from '../../core/sim/protocol/runtime.ts';
import type { ProcessEvent } from '../../core/sim/statechart/actor.ts';
import type { Snapshot } from '../../core/sim/statechart/machine.ts';
import type { Pick } from './choices.ts';

/** The id of a timer that represents a prompt. It stays pending while its process is up, however often it fires. */
export const PROMPT = 'prompt';

export interface Timer {
  readonly id: string;
  readonly name: string;
  readonly event: ProcessEvent;
}

/** The local state of one process: everything that affects its behaviour or that claims can read. */
export interface Local {
  readonly lane: number;
  readonly up: boolean;
  readonly snapshot: Snapshot;
  readonly role: RoleDetail | undefined;
  /** The number of starts so far. 0 while `up` means that the process was paused before its first start. */
  readonly starts: number;
  /** Sorted by name, then by the order in which they were set. */
  readonly timers: readonly Timer[];
  /** The names in the scenario's `trigger` lines that have not fired yet. */
  readonly triggers: readonly string[];
  /** For a client: the number of operations issued, and the number answered. */
  readonly asked: number;
  readonly answered: number;
  /** For a client: queued and started operations, as indices into the workload's requests. */
  readonly queued: readonly number[];
  readonly invoked: readonly number[];
  /** For a client: its total number of operations. */
  readonly operations: number;
}

export interface Message {
  readonly from: number;
  readonly to: number;
  readonly event: ProcessEvent;
  /** `copy`: a duplicate of a message that claims no longer see in flight. `orphan`: its sender has crashed. */
  readonly tag?: 'copy' | 'orphan';
}

export type ObservationBody =
  | { readonly kind: 'step'; readonly name: string; readonly detail: Readonly<Record<string, Json>> }
  | { readonly kind: 'timer'; readonly timer: string }
  | { readonly kind: 'crash' | 'restart' }
  | { readonly kind: 'invoke'; readonly operation: number }
  | { readonly kind: 'respond'; readonly operation: number; readonly answer: Answer }
  | { readonly kind: 'send'; readonly type: string; readonly to: ProcessId; readonly payload: Json }
  | { readonly kind: 'receive'; readonly type: string; readonly from: ProcessId; readonly payload: Json };
type Answer = { readonly [Key in 'result' | 'status']: Operation[Key] };

/** An event as claims see it, without time. */
export type Observation = ObservationBody & { readonly process: ProcessId };

/** The result of a local event: ids of the next state, of the messages sent (in order) and of the observations. */
export interface LocalReaction {
  readonly next: number;
  readonly sent: readonly number[];
  readonly observations: readonly number[];
  /** The `pick` results that lead to this reaction, in order. */
  readonly picks?: readonly Pick[];
  /** All alternatives, if the handler calls `pick`. The first one is this reaction. */
  readonly alternatives?: readonly LocalReaction[];
}

/** `skip`: a crashed client misses an operation. `rest`: all of the process's messages to itself are delivered. */
const PLAIN_EVENTS = ['start', 'crash', 'ask', 'skip', 'rest'] as const;

/** An input to one process. `index` refers to its `timers` or `triggers`. */
export type LocalEvent =
  | { readonly kind: (typeof PLAIN_EVENTS)[number] }
  | { readonly kind: 'message'; readonly message: number }
  | { readonly kind: 'timer' | 'trigger'; readonly index: number };

/** A unique integer for the event. */
export function keyOf(event: LocalEvent): number {
  switch (event.kind) {
    case 'message':
      return 3 * event.message;
    case 'timer':
      return 3 * event.index + 1;
    case 'trigger':
      return 3 * event.index + 2;
    default:
      return -1 - PLAIN_EVENTS.indexOf(event.kind);
  }
}
