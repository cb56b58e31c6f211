/** Types for the machine that a process runs, its input and its output. */
import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import type { OptionValue, ProcessId, SystemModel } from '../../model/scenario.ts';
import type { RuleChanges } from '../../rules/rule.ts';

export type Snapshot = AnyMachineSnapshot;
export type Chart = AnyStateMachine;
/** A statechart, or a reducer if the algorithm has no phases. */
export type Machine = Chart | Reducer;

/** A process without phases: one handler per event type, each returning the next state and effects. */
// biome-ignore lint/suspicious/noExplicitAny: any reducer, whatever its state and events
export interface Reducer<State = any, Event extends { readonly type: string } = any> {
  readonly id: string;
  /** Called at each start and restart. Declared as a method, so that implementations can narrow the input type. */
  start(input: ProcessInput): Reaction<State>;
  /** Handlers by event type. Other events go to `otherwise`, or are ignored. */
  readonly on: {
    readonly [Type in Event['type']]?: (state: State, event: Extract<Event, { type: Type }>) => Reaction<State>;
  };
  otherwise?(state: State, event: Event): Reaction<State>;
}

export type Reaction<State> = readonly [state: State, effects: readonly Effect[]];

/** An action that the machine returns for the kernel to execute. */
export interface Effect {
  readonly type: string;
  readonly params: unknown;
}

/** Any input to a machine: a message, a timer or a client request. */
export interface ProcessEvent {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** The input of a process's machine, at each start and restart. */
export interface ProcessInput<OptionValues = Readonly<Record<string, OptionValue>>, Stable = unknown> {
  readonly id: ProcessId;
  /** The protocol's processes, in order, this one included (not the clients). */
  readonly processes: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  readonly seed: number;
  /** The value of every option, including defaults and this process's overrides. */
  readonly options: OptionValues;
  /** The options of every process, for one that must know another's terms. Empty if all have the same. */
  readonly optionsByProcess?: Readonly<Record<ProcessId, OptionValues>>;
  readonly flaws: readonly string[];
  /** The first argument of each rule. Keep it in the state. */
  readonly rules: RuleChanges;
  /** Stable storage: the scenario's `initial` at first, `stable(snapshot)` after a crash, or undefined if empty. */
  readonly stable: Stable | undefined;
  /** The number of earlier starts of this process. Use it in draw addresses. */
  readonly incarnation: number;
  /**
   * The maximum message delay, µs. It is guaranteed in a synchronous system, and from `gst` on in a partially
   * synchronous one. In an asynchronous system it is only an estimate.
   */
  readonly delayBound: number;
  /** For a process that makes or serves load by its own timers. Absent in `verify`. */
  readonly model?: Pick<SystemModel, 'arrivals' | 'serviceTimes'>;
  /** The clock reading at the start. */
  readonly reading: ClockReading;
}

/** A reading of a process's local clock, µs. Every event carries one if the protocol sets `readsClock`. */
export interface ClockReading {
  /** Time of day. It jumps on `skew` faults and on `stepClock`. */
  readonly wall: number;
  /** Never jumps, but drifts with the clock. Timers use it. */
  readonly monotonic: number;
}

/** For protocols that set `readsClock`: `EventsOf<typeof messages> & WithReading`. */
export interface WithReading {
  readonly reading: ClockReading;
}
