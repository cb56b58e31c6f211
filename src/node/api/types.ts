/**
 * The types of the library. Import only from files that import no package, directly or indirectly:
 * the published declarations must work without any dependency, and the build checks that.
 */
import type { Problem } from '../../core/base/result.ts';
import type { HistoryObject, HistoryOperation, OwnCheck } from '../../core/check/recorded-history.ts';
import type { ModelAlias, TransactionModel } from '../../core/check/transactions/elle-models.ts';
import type { IsolationLevel } from '../../core/check/transactions/levels.ts';
import type { Anomaly, TransactionsVerdict } from '../../core/check/transactions/transaction.ts';
import type { HistoryModel, HistoryVerdict } from '../../core/check/verdict.ts';
import type { FaultKind, Json } from '../../core/model/scenario.ts';
import type { Operation, TraceEvent } from '../../core/model/trace/trace-event.ts';
import type { Figures } from '../../interop/histories/history-content.ts';

export type {
  Anomaly,
  FaultKind,
  HistoryModel,
  HistoryObject,
  HistoryOperation,
  IsolationLevel,
  Operation,
  Problem,
  TraceEvent,
};

/** The JSON form of a scenario. It is validated when it is read. */
export interface ScenarioJson {
  readonly version: number;
  readonly protocol: string;
  /** Changed rules: the new expression, by the rule's id, or by `S2.id` for the process S2 alone. */
  readonly rules?: Readonly<Record<string, string>>;
  readonly [key: string]: unknown;
}

/** Scenario text, JSON (as text or parsed), a link, or a gallery path such as `#/raft/start-up`. Not a file name. */
export type ScenarioInput = string | ScenarioJson;

export interface ScenarioOptions {
  /** Called when the input was repaired, or may not mean what its author intended. */
  readonly onWarning?: ((warning: Problem) => void) | undefined;
}

export interface SimulateOptions extends ScenarioOptions {
  /** Stop at this true time, in ms. Default: the scenario's duration. */
  readonly until?: number | undefined;
}

/** A run, in trace format version 1. Times are µs of true time. */
export interface Trace {
  readonly format: 'lightcone-trace';
  readonly version: 1;
  /** Its faults and requests have only times, process ids and single messages. */
  readonly scenario: ScenarioJson & { readonly [key: string]: Json };
  /** The scenario as it was written, if that has roles, conditions or kinds of message. */
  readonly written?: ScenarioJson & { readonly [key: string]: Json };
  /** Clients included. */
  readonly processes: readonly string[];
  /** Present if the run reached a limit before its end. Nothing after this time is known. */
  readonly stoppedAt?: number;
  readonly events: readonly TraceEvent[];
  readonly operations: readonly Operation[];
  readonly verdicts: readonly Verdict[];
  /** Present if the scenario has a goal, or its code a `sometimes`. */
  readonly situations?: readonly Situation[];
  /** 16 hex digits, computed from the events. */
  readonly hash: string;
}

export interface Situation {
  /** `goal`, or the name of a `sometimes`. */
  readonly situation: string;
  readonly reached: boolean;
  /** When it was first true. */
  readonly at: number | null;
  /** Ids of the events that show it. */
  readonly events: readonly number[];
}

export interface Verdict {
  readonly claim: string;
  readonly type: 'safety' | 'liveness';
  /** null: not decided. */
  readonly holds: boolean | null;
  readonly at: number | null;
  /** Ids of the events that show it. */
  readonly events: readonly number[];
  readonly message: string;
}

export interface VerifyOptions extends ScenarioOptions {
  /** The most timeouts in one run. Default: 3, or 60 in an aimed search. */
  readonly timeouts?: number | undefined;
  /** The most crashes in one run. Default: 0. */
  readonly crashes?: number | undefined;
  /** The most lost messages in one run. Default: 0. */
  readonly losses?: number | undefined;
  /** The most duplicated messages in one run. Default: 0. */
  readonly duplicates?: number | undefined;
  /** Use only the first operations of the workload. Default: 1,000. */
  readonly operations?: number | undefined;
  /** Give up after this time. Default: 60. */
  readonly seconds?: number | undefined;
  /** The most steps in one run. Default: 1,000. */
  readonly depth?: number | undefined;
  /** The most states to keep. Default: 5,000,000. */
  readonly states?: number | undefined;
  /** Threads, the calling one included. Default: 1. */
  readonly workers?: number | undefined;
  /** Check only this claim, or look for this `sometimes` of the code. Default: the goal, or else all safety claims. */
  readonly claim?: string | undefined;
  /** Also check `atEnd` claims in states where nothing more can happen. */
  readonly atEnd?: boolean | undefined;
  readonly onProgress?: ((progress: VerifyProgress) => void) | undefined;
}

export interface VerifyProgress {
  readonly states: number;
  readonly transitions: number;
  /** All runs of up to this many steps were tried. */
  readonly depth: number;
}

export interface VerifyResult extends VerifyProgress {
  /** Present if the search looked for a goal or a `sometimes`. It then checks no claim. */
  readonly goal?: GoalAnswer;
  /** Every state within the budget was checked, and none violates a claim or reaches the goal. */
  readonly complete: boolean;
  readonly statesPerSecond: number;
  readonly violation: Violation | null;
  /** Ids of the claims that were checked. */
  readonly checked: readonly string[];
  /** Sentences that name everything the search did not try. */
  readonly leftAside: string;
  readonly warnings?: readonly string[];
  /** The number of violations for which no scenario could be made. */
  readonly unplaced?: number;
}

export interface GoalAnswer {
  /** false: no run within the budget reaches it. null: undecided. */
  readonly reached: boolean | null;
  /** The text of a scenario that reaches it: a shortest one within `budget`, or else the given one. */
  readonly scenario: string | null;
  readonly link: string | null;
  /** What qualifies the answer, such as a run outside the timing model, or a part that never occurred. */
  readonly note?: string;
  /** The budget that the answer is for. Absent if no search was needed. */
  readonly budget?: { readonly timeouts: number; readonly crashes: number };
}

export interface Violation {
  readonly claim: string;
  readonly message: string;
  /** The text of a shortest scenario that shows the violation. */
  readonly scenario: string;
  readonly link: string;
}

export interface ExploreOptions extends ScenarioOptions {
  /** The id of a claim to break, or of a situation to reach. With `seconds`, the default is any safety claim. */
  readonly find?: string | undefined;
  /** Give up after this time. Without `seeds`, the search aims its faults at the events of each run. */
  readonly seconds?: number | undefined;
  /** Threads. Default: 1. */
  readonly workers?: number | undefined;
  /** `[1, 500]` or `'1-500'`, both ends included. Default: 1 to 100. */
  readonly seeds?: readonly [first: number, last: number] | string | undefined;
  /** `[3, 8]` or `'3/8'`: try only the third of every eight runs. */
  readonly shard?: readonly [index: number, count: number] | string | undefined;
  /** The most faults to add to one run. Default: 3, or 60 in an aimed search. */
  readonly faults?: number | undefined;
  /** The kinds of fault to add. Default: crash, pause, partition, cut, drop, delay; more in an aimed search. */
  readonly kinds?: readonly FaultKind[] | undefined;
  /** Vary the network's delay too. */
  readonly delays?: boolean | undefined;
  readonly onProgress?: ((progress: ExploreProgress) => void) | undefined;
}

/** In an aimed search, `total` is Infinity. */
export type ExploreProgress =
  | { readonly phase: 'searching'; readonly tried: number; readonly total: number }
  | { readonly phase: 'shrinking'; readonly tried: number };

export interface ExploreResult {
  /** For a goal: how the run may miss what was meant. For a changed rule that breaks no claim: what it loses. */
  readonly note?: string;
  /** The id of the claim or situation. Under a changed rule it may name undone work or a cost instead. */
  readonly found: string;
  /** When it happens, in µs of true time. */
  readonly at: number;
  readonly message: string;
  /** The text of the smallest scenario found. */
  readonly scenario: string;
  readonly link: string;
  /** The chain of events that leads there. */
  readonly story: readonly TraceEvent[];
}

/** Operations, an object that holds them (a trace does), or the text of a history file in any supported format. */
export type HistoryInput = string | readonly HistoryOperation[] | { readonly operations: readonly HistoryOperation[] };

export interface CheckHistoryOptions {
  readonly model: HistoryModel | OwnCheck;
  /** The share of operations that must succeed. */
  readonly availability?: number | 'total' | undefined;
  /** Default: inferred from the operations. */
  readonly object?: HistoryObject | undefined;
  /** What each key holds at first. Default: nothing. */
  readonly initial?: string | number | undefined;
  /** Give up after this time. Default: 60. */
  readonly seconds?: number | undefined;
  readonly onProgress?: ((progress: CheckHistoryProgress) => void) | undefined;
}

export interface CheckHistoryProgress {
  readonly steps: number;
}

export type CheckHistoryResult = HistoryVerdict &
  Figures & {
    readonly model: HistoryModel | OwnCheck | 'availability';
    readonly object: HistoryObject;
    /** The number of operations. */
    readonly operations: number;
    /** Sentences on what was skipped or assumed. */
    readonly notes?: readonly string[];
  };

export interface CheckTransactionsOptions extends Omit<CheckHistoryOptions, 'model'> {
  /** Default: `serializable`. */
  readonly model?: TransactionModel | ModelAlias | undefined;
}

export type CheckTransactionsResult = TransactionsVerdict &
  Figures & {
    readonly model: TransactionModel;
    readonly object: 'txn';
    /** The number of transactions. */
    readonly operations: number;
    readonly notes: readonly string[];
  };

export interface LinkOptions extends ScenarioOptions {
  /** The address of a lab. Without it the link starts at `#`. */
  readonly base?: string | undefined;
}

/** Times are in µs, and a fault is its index in the scenario. Sentences and moments may change between releases. */
export interface Explanation {
  readonly title: string;
  /** The last is the outcome. */
  readonly moments: readonly {
    readonly at: number;
    readonly title: string;
    readonly text: string;
    readonly faults: readonly number[];
    /** Those of the step that it tells, in order. */
    readonly decisions: readonly Decision[];
  }[];
  readonly outcome: {
    readonly result: 'fine' | 'allowed' | 'broken' | 'open';
    readonly text: string;
    /** Only with `fine`. `lucky`: nothing promises this good end. `undone`: a request or an action never happened. */
    readonly doubt?: 'lucky' | 'undone';
  };
  readonly effects: readonly FaultEffect[];
  /** Only if it was asked for. */
  readonly map?: FaultMap;
}

/** `unknown`: the run without the fault was too costly to compute. */
export type EffectKind =
  'none' | 'absorbed' | 'slower' | 'refused' | 'stuck' | 'harm' | 'broken' | 'better' | 'unknown';

/** How a run differs from the run without one of its faults. */
export interface FaultEffect {
  /** Its index in the scenario. */
  readonly fault: number;
  readonly kind: EffectKind;
  /** It divides the kinds `absorbed`, `stuck` and `better`. */
  readonly verdict: EffectKind | 'fails-anyway' | 'undecided' | 'same' | 'hides' | 'faster' | 'outage' | 'goal';
  /** The steps, and then the result. */
  readonly text: string;
  /** The events from the fault to its result, ascending. */
  readonly path: readonly number[];
  /** `event` is absent for something that does not happen. */
  readonly steps: readonly { readonly event?: number | undefined; readonly text: string }[];
  /** What becomes of the claims and the work. */
  readonly result: string;
  /** The faults whose damage it prevents. */
  readonly hides: readonly number[];
  /** The faults, this one included, that have this effect jointly. */
  readonly together?: readonly number[];
  /** Later faults that would have had this effect in its place. */
  readonly standIns?: readonly number[];
}

export interface Rule {
  readonly id: string;
  /** The rule as a sentence. */
  readonly text: string;
  readonly expression: string;
  /** The names that an expression for this rule may use. */
  readonly facts: readonly string[];
  /** By the name of the fact. */
  readonly meanings: Readonly<Record<string, string>>;
  /** The type of its result, such as `condition` or `number`. */
  readonly gives: string;
  /** Its heading in the listing. */
  readonly when: string;
  /** The setting without which no process asks the rule, such as `preVote=true`. */
  readonly needs?: string;
  readonly source: string;
  /** The expression that leaves the rule out, if one does. */
  readonly leftOut?: string;
  readonly mistakes: readonly { readonly title: string; readonly expression: string }[];
}

/** A time is in µs, the object is a ballot, and null is `none`. */
export type RuleValue =
  boolean | number | string | null | readonly number[] | { readonly round: number; readonly process: string };

/** One use of a rule. The process and the rule are ids. */
export interface Decision {
  readonly process: string;
  readonly rule: string;
  readonly facts: Readonly<Record<string, RuleValue>>;
  readonly result: RuleValue;
}

export interface ExplainOptions extends ScenarioOptions {
  /** Adds the map of this fault. */
  readonly map?: 'crash' | 'restart' | 'pause' | 'isolate' | 'cut' | 'drop' | 'skew';
}

/** What one more fault would do, at each time and on each process or link. */
export interface FaultMap {
  /** Its sentence. */
  readonly text: string;
  /** What was tried, and what was left out. */
  readonly note: string;
  readonly runs: number;
  readonly rows: readonly {
    /** A process, `T1`, or a link, `T1-S2`. */
    readonly target: string;
    readonly spans: readonly {
      /** It is part of the span, and `to` is not. */
      readonly from: number;
      readonly to: number;
      /** The fault's time in each try. `kind` and `text` are known only for these. */
      readonly tried: readonly number[];
      readonly kind: FaultEffect['kind'];
      readonly text: string;
      /** The scenario line of one run that was tried here. */
      readonly example?: string;
    }[];
  }[];
}
