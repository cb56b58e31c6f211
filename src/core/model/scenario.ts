/** Everything a run depends on. The kernel owns the type; the text, JSON and link formats are in `scenario/`. */

import type { Comparison, Value } from '../language/expression.ts';
import type { Mark } from './mark.ts';

/** Integer microseconds of true time from the start of the run. No process can read it. */
export type TrueTime = number;
/** Integer microseconds, of true or local time. */
export type Micros = number;
/** `S1`, `C1`, … `[A-Za-z][A-Za-z0-9]{0,15}`. */
export type ProcessId = string;
/** `S1-S2.17`: the 17th message ever sent on the link S1-S2, from 1. */
export type Address = string;
/** Both ends included. Delays and timeouts are in µs. */
export type Range = readonly [low: number, high: number];

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** Durations and ranges of durations are in µs. */
export type OptionValue = number | boolean | string | Range;
export type Options = Readonly<Record<string, OptionValue>>;

export interface Network {
  readonly delay: Range;
  /**
   * Adds a random extra delay to every message, on top of `delay`. For 1 % of messages the extra exceeds this value.
   */
  readonly tail?: Micros;
  /** Probability from 0 to 1, at most 6 decimals. */
  readonly loss: number;
  readonly duplicate: number;
  readonly fifo: boolean;
  readonly transport: 'datagram' | 'reliable' | 'authenticated';
}

export interface SystemModel {
  readonly timing: 'synchronous' | 'partially-synchronous' | 'asynchronous';
  /** Global stabilization time: before it delays are unbounded. */
  readonly gst?: TrueTime;
  readonly process: 'crash-stop' | 'crash-recovery' | 'arbitrary';
  /**
   * The time that a server needs to handle one message. This field and the next three are omitted at their defaults.
   */
  readonly service?: Micros;
  /** `random`: service times are exponentially distributed, with mean `service`. */
  readonly serviceTimes?: 'fixed' | 'random';
  /** The capacity of a server's queue, including the message being handled. */
  readonly queue?: number;
  /** `random`: a repeating request is a Poisson process, with `every` as its mean interval. */
  readonly arrivals?: 'fixed' | 'random';
}

export type OperationKind = 'read' | 'write' | 'cas' | 'append';

/** A workload entry: one client operation, issued once or repeatedly. */
export interface Request {
  readonly client: ProcessId;
  /**
   * If `args` is set, this is instead an operation that the scenario's code or the protocol's `ownOperations` declares.
   */
  readonly op: OperationKind;
  /** Empty if `args` is set. */
  readonly key: string;
  readonly args?: Readonly<Record<string, Json>>;
  /** If a write or append omits it, the client writes its next sequence number. */
  readonly value?: string;
  /** For cas: the expected value. null means that the key was never written. */
  readonly expected?: string | null;
  /** The server that the client asks first. */
  readonly via?: ProcessId;
  readonly when:
    | { readonly at: TrueTime }
    /** At `from`, `from + every`, … up to and including `until`. */
    | { readonly from: TrueTime; readonly until: TrueTime; readonly every: Micros };
  readonly staged?: Staging<Request>;
}

/**
 * A fault or request as the user wrote it. It may name roles instead of processes, and a kind of message instead of an
 * address.
 */
export interface Written<Line> {
  readonly line: Line;
  /** The line waits until this goal expression is true. Its times are relative to that moment. */
  readonly condition?: string | undefined;
}

/** A written line, and how far the run has resolved it (docs/dev/adr/staging.md). */
export interface Staging<Line> extends Written<Line> {
  /**
   * The line with concrete processes and times, as the run last resolved it. If the fault or request differs from this
   * in a field, that field has been edited since.
   */
  readonly plain: Line;
  readonly met?: ConditionMet;
  /** A role named by the line that no process had when the line was due. */
  readonly missing?: string;
  readonly messages?: MessageFilter;
  /** A message that matches `messages` has been sent. */
  readonly isHit?: true;
}

/** The event at which a condition first became true. */
export interface ConditionMet {
  readonly at: TrueTime;
  readonly event: number;
  readonly it: ProcessId | undefined;
  /** Describes the event, for labels. Absent if a state, not an event, made the condition true. */
  readonly said?: { readonly kind: string; readonly name?: string | undefined; readonly data?: Json };
  /** More messages are sent or due in the same instant, so a time alone cannot express "right after this event". */
  readonly isWithinInstant: boolean;
}

/** Selects the messages that a fault hits. Roles have been resolved to processes. */
export interface MessageFilter {
  readonly type: string | undefined;
  readonly places: readonly { readonly place: 'on' | 'to' | 'from'; readonly among: readonly ProcessId[] }[];
  readonly tests: readonly { readonly path: readonly string[]; readonly by: Comparison; readonly value: Value }[];
  /** If set, only the nth matching message is hit, counting from 1. */
  readonly nth: number | undefined;
  /** Only sends from this event on can match. */
  readonly since: number;
}

interface Lasting extends Instant {
  /** If omitted, the fault never ends. */
  readonly until?: TrueTime;
  /**
   * Only in a written line, instead of `until`: a goal expression that ends the fault. It is checked once the fault
   * begins.
   */
  readonly ends?: string;
}
interface Instant {
  readonly at: TrueTime;
  /**
   * Makes the fault take effect right after this event, which is 1 µs before `at`. Messages and timers that are due
   * after the event wait for the fault. A process that crashes loses the messages it sent after the event.
   */
  readonly afterEvent?: number;
  readonly staged?: Staging<Fault>;
}

/** `'*'` stands for every process. */
export type ProcessOrAll = ProcessId | '*';

export interface LinkEnds {
  readonly from: ProcessOrAll;
  readonly to: ProcessOrAll;
  readonly bothWays: boolean;
}

export type Fault =
  | ({ readonly kind: 'cut' } & LinkEnds & Lasting)
  | ({ readonly kind: 'partition'; readonly groups: readonly (readonly ProcessId[])[] } & Lasting)
  | ({ readonly kind: 'isolate'; readonly process: ProcessId } & Lasting)
  | ({
      readonly kind: 'degrade';
      readonly loss?: number;
      readonly duplicate?: number;
      readonly delay?: Range;
    } & LinkEnds &
      Lasting)
  /** `duplicate`, `drop` and `delay` have an end only if they name a kind of message instead of a single message. */
  | ({ readonly kind: 'duplicate'; readonly message: Address } & Lasting)
  /** `copy` selects one copy of a duplicated message, from 1. The default is every copy. */
  | ({ readonly kind: 'drop'; readonly message: Address; readonly copy?: number } & Lasting)
  | ({ readonly kind: 'delay'; readonly message: Address; readonly by: Micros; readonly copy?: number } & Lasting)
  | ({ readonly kind: 'pause' | 'crash'; readonly process: ProcessId } & Lasting)
  /** The process takes `by` µs longer for each message. */
  | ({ readonly kind: 'slow'; readonly process: ProcessId; readonly by: Micros } & Lasting)
  /** Suspends the process's timers. Overdue timers fire when the fault ends. */
  | ({ readonly kind: 'snooze'; readonly process: ProcessId } & Lasting)
  | ({ readonly kind: 'restart'; readonly process: ProcessId } & Instant)
  /** Erases stable storage. A process that is not down crashes and restarts at once. */
  | ({ readonly kind: 'wipe'; readonly process: ProcessId } & Instant)
  /** The local clock jumps by `by` µs, forward or back. */
  | ({ readonly kind: 'skew'; readonly process: ProcessId; readonly by: Micros } & Instant)
  /** `ppm`: parts per million that the local clock gains, or loses if negative. */
  | ({ readonly kind: 'drift'; readonly process: ProcessId; readonly ppm: number } & Lasting)
  | ({ readonly kind: 'corrupt'; readonly process: ProcessId; readonly behaviour: string } & Lasting)
  /** `nth` selects among timers with this name, in the order they were set. The default is 1. */
  | ({
      readonly kind: 'trigger';
      readonly process: ProcessId;
      readonly timer: string;
      readonly nth?: number;
      /** How a sheet shows the message or event that this line draws. No run depends on them. */
      readonly label?: string;
      readonly dashed?: boolean;
    } & Instant)
  /** Stops all message deliveries and timers, except explicit moves. Overdue ones happen when the fault ends. */
  | ({ readonly kind: 'hold' } & Lasting)
  | MessageMove;

/** A message that is in flight arrives, or is lost, now. With `keep`, a copy of it stays in flight. */
export interface MessageMove extends Instant {
  readonly kind: 'deliver' | 'lose';
  readonly message: Address;
  readonly keep?: boolean;
}

export type FaultKind = Fault['kind'];

/** A JavaScript module at the end of a scenario: a user's protocol, claims or task (docs/dev/adr/sandbox.md). */
export interface Code {
  readonly text: string;
  /** The scenario line on which the code starts, from 1. Errors report line numbers of the whole scenario. */
  readonly line: number;
}

/** What a plot of many runs shows (docs/plots.md). No run depends on it, and it is checked when it is plotted. */
export interface PlotSpec {
  readonly measure?: string;
  /** A second measure. */
  readonly beside?: string;
  /** The plot uses the seeds from 1 to this number. */
  readonly seeds?: number;
  /** The values of each setting, as scenario text. The first setting gives rows, and the others colours. */
  readonly vary?: Readonly<Record<string, readonly string[]>>;
}

export interface Scenario {
  readonly protocol: string;
  /** Ids of the protocol's processes in display order; `S1…Sn` unless named. */
  readonly processes: readonly ProcessId[];
  /** `C1…Cn`. */
  readonly clients: readonly ProcessId[];
  /** Unsigned 32-bit integer. */
  readonly seed: number;
  readonly duration: Micros;
  readonly title: string;
  readonly notes: string;
  /** The path of the gallery run that it was made from, if it has a title of its own. No trace depends on it. */
  readonly origin?: string;
  /** The display names of processes. They do not affect the run. */
  readonly names?: Readonly<Record<ProcessId, string>>;
  /** Labels messages with their type names instead of plain-language descriptions. It does not affect the run. */
  readonly labels?: 'types';
  readonly network: Network;
  readonly model: SystemModel;
  /** Only the options that differ from the protocol's defaults. */
  readonly options: Options;
  /** Per-process overrides of `options`. */
  readonly processOptions: Readonly<Record<ProcessId, Options>>;
  /** Each process's stable storage at time 0, in the protocol's own fields. */
  readonly initial: Readonly<Record<ProcessId, Readonly<Record<string, Json>>>>;
  readonly workload: readonly Request[];
  readonly faults: readonly Fault[];
  readonly flaws: readonly string[];
  /** The expressions of changed rules, by id, or by `S2.id` for the process S2 alone. Never empty. */
  readonly rules?: Readonly<Record<string, string>>;
  /** A condition to reach (docs/goals.md). It does not change the trace. */
  readonly goal?: string;
  /** Never empty. */
  readonly marks?: readonly Mark[];
  readonly plot?: PlotSpec;
  readonly code?: Code;
  /**
   * The comments in the scenario's text. Only the page reads them, and only `printCommented` prints them. They do not
   * affect the run, and are not part of links or JSON.
   */
  readonly comments?: readonly CommentedLine[];
}

/** A line of a scenario's text, as it was parsed, with its comments. An empty `line` stands for the end of the text. */
export interface CommentedLine {
  readonly line: string;
  readonly above: readonly string[];
  /** The comment at the end of the line, or ''. */
  readonly after: string;
}
