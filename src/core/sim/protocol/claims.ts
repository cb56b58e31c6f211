/** Claims and situations: the observers of a run. */

import type {
  Address,
  FaultKind,
  Micros,
  Network,
  OptionValue,
  ProcessId,
  Scenario,
  SystemModel,
  TrueTime,
} from '../../model/scenario.ts';
import type { EventId, Operation, TraceEvent } from '../../model/trace/trace-event.ts';
import type { RuleChanges } from '../../rules/rule.ts';
import type { Goal } from '../goal/goal.ts';
import type { LinkParameters } from '../network/links.ts';
import type { Snapshot } from '../statechart/machine.ts';
import type { InFlightMessage, Judgement, ProcessView, ReadSet } from './any-order.ts';

/** `holds` is null while the claim is undecided. */
export interface Verdict {
  readonly claim: string;
  readonly type: 'safety' | 'liveness';
  readonly holds: boolean | null;
  readonly at: TrueTime | null;
  readonly events: readonly EventId[];
  /** In English. */
  readonly message: string;
  /** The message in the page's language, if it has a translation. It is no part of the trace. */
  readonly translation?: string | undefined;
}

/** A monitor's update to its verdict. */
export type Finding = Pick<Verdict, 'holds' | 'events' | 'message' | 'translation'>;

/**
 * Checks one claim as the run advances. `Memory` must be immutable, because keyframes keep references to it. A safety
 * monitor is not called again after a violation. `Event` can narrow the events to those listed in `on`.
 */
export interface Monitor<Memory = unknown, Event = TraceEvent> {
  readonly id: string;
  /** The claim as a sentence. */
  readonly claim: string;
  readonly type: 'safety' | 'liveness';
  /** Paper and section. */
  readonly source: string;
  /** The step names or event kinds that `observe` is called for; `*` means every event. */
  readonly on: readonly Topic<Event>[];
  readonly start: Memory;
  /** Judges the scenario's `initial` state, if it has one, before any event. The memory takes the place of `start`. */
  judgeInitial?(world: LiveWorld): readonly [Memory, Finding | undefined];
  /** Called once for each event listed in `on`, after the kernel step that produced it is complete. */
  observe(memory: Memory, world: LiveWorld, event: Event): readonly [Memory, Finding | undefined];
  /** Called after all events of a kernel step were observed, and once after the processes have started. */
  afterStep?(memory: Memory, world: LiveWorld): readonly [Memory, Finding | undefined];
  /** Maps a violation message to a key; equal keys mean the same failure. By default, all violations are the same. */
  failureOf?(message: string): string;
  /** The claim only says that user code throws no errors, and nothing about the algorithm. */
  readonly isAboutErrors?: true;
  /** For a claim in user code: the time-free form that `verify` checks. */
  readonly untimed?: StateClaim;
  /** Called at the end of the run. */
  conclude?(memory: Memory, world: LiveWorld): Finding | undefined;
  /**
   * Why the claim's premise fails in this run, to follow "Does not apply: "; undefined if it holds. The page shows this
   * in place of a tick. The verdict in the trace does not change.
   */
  inapplicable?(memory: Memory, run: RunFacts): string | undefined;
}

/** Takes the place of a violation that anybody could cause by holding messages or timers back. */
export const HELD: Finding = { holds: null, events: [], message: 'Nothing is promised: messages or timers were held.' };

/** The same for a violation that enough load or bad luck can cause. */
export const LATE: Finding = {
  holds: null,
  events: [],
  message: 'Nothing is promised: with queues or a long tail, delays have no bound.',
};

/** The finding of a claim in user code that only returns false. */
export const NO_REASON = 'It does not hold here.';

/** What decides whether a claim applies, besides its monitor's memory. */
export interface RunFacts {
  readonly scenario: Scenario;
  option(id: string, process?: ProcessId): OptionValue | undefined;
  /** Whether the situation with this id has occurred. */
  hasSeen(situation: string): boolean;
}

/** A monitor without `type`: the list that holds it (`always` or `atEnd`) determines safety or liveness. */
export type Claim<Memory = unknown, Event = TraceEvent> = Omit<Monitor<Memory, Event>, 'type'>;

/** The step names in `Event`, or any string if `Event` is not narrowed. */
type Topic<Event> = (Event & { readonly name: string })['name'];

/** A claim about state and history, but not about time. It is re-evaluated when a value that it reads changes. */
export interface StateClaim<Past = unknown> {
  /** The claim's read set. Returns a new object whenever the set has grown. */
  readings(): ReadSet;
  /** Adds what the same claim has read in another worker. */
  learn(readings: ReadSet): void;
  readonly start: Past;
  /** Adds one event of the read set to the history. */
  remember(past: Past, world: LiveWorld, event: TraceEvent): Past;
  see(snapshot: Snapshot, isUp: boolean): ProcessView;
  judge(past: Past, world: LiveWorld, inFlight: readonly InFlightMessage[]): Judgement;
}

/** An interesting moment that violates no claim, e.g. a split vote. */
export interface Situation<Memory = unknown, Event = TraceEvent> {
  readonly id: string;
  readonly title: string;
  readonly on: readonly Topic<Event>[];
  readonly start: Memory;
  observe(memory: Memory, world: LiveWorld, event: Event): readonly [Memory, readonly EventId[] | undefined];
  /** For the scenario's goal. */
  readonly goal?: Goal;
  /** For a situation in user code: the claim that it never occurs, for searches without time. */
  readonly untimed?: StateClaim;
  /** See `Monitor.afterStep`. */
  afterStep?(memory: Memory, world: LiveWorld): readonly [Memory, readonly EventId[] | undefined];
}

export interface Match {
  readonly situation: string;
  readonly at: TrueTime;
  readonly events: readonly EventId[];
}

/** A monitor's view of the running simulation: cheap to read, and valid only during the call. */
export interface LiveWorld {
  readonly now: TrueTime;
  readonly duration: TrueTime;
  readonly model: SystemModel;
  readonly initial: Scenario['initial'];
  /** Whether a `hold` or a `snooze` has begun, so that time says nothing about the algorithm any more. */
  readonly wasHeld: boolean;
  /** Whether a queue or a long tail can have kept a message beyond `delayBound`. */
  readonly mayBeLate: boolean;
  readonly transport: Network['transport'];
  /** The maximum message delay in µs, when timing is bounded and no fault slows the network. */
  readonly delayBound: Micros;
  /** The scenario line on which its code starts. */
  readonly codeLine: number;
  readonly processes: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  statusOf(process: ProcessId): 'up' | 'paused' | 'crashed';
  /** Whether a `corrupt` fault is active on the process, so that it may lie. */
  isCorrupt(process: ProcessId): boolean;
  /** The kind of the scenario's fault with this index. Absent in `verify`, which has none. */
  faultKind?(fault: number): FaultKind | undefined;
  snapshotOf(process: ProcessId): Snapshot;
  /** Whether the link is not cut. Ignores random loss. */
  connected(from: ProcessId, to: ProcessId): boolean;
  /** Reliable links only: whether the sender still holds this message and will retransmit it. */
  keeps(message: Address): boolean;
  /** The link's current loss rate in ppm and delay range in µs. */
  figuresOf(from: ProcessId, to: ProcessId): Pick<LinkParameters, 'lossPpm' | 'delay'>;
  /** The current drift of the process's clock, ppm. */
  driftOf(process: ProcessId): number;
  /** The value that a process has, or else the value of the whole run. */
  option(id: string, process?: ProcessId): OptionValue;
  /** The values of all processes that use the option. Never empty. */
  optionValues(id: string): readonly OptionValue[];
  /** The scenario's `rule` lines that hold for a process. */
  rulesOf(process: ProcessId): RuleChanges;
  /** The reading of the process's time-of-day clock, µs. */
  clockOf(process: ProcessId): number;
  /** The input of the operation with this index. */
  asked(operation: number): Pick<Operation, 'client' | 'op' | 'key' | 'value' | 'expected' | 'args'>;
  /** The operation's response, or undefined if it has none yet. */
  answered(operation: number): Pick<Operation, 'result' | 'status'> | undefined;
}
