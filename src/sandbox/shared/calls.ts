/** The calls between host and guest. Arguments and results cross the border as JSON text, with these types. */
import type { Json, ProcessId } from '../../core/model/scenario.ts';

export type Fields = Readonly<Record<string, Json>>;

/** What the guest may ask of the host. Untrusted code cannot reach this object. */
export interface Host {
  /** The memory of the mailbox. */
  readonly mailbox: ArrayBuffer;
  /** A random index below `count`. */
  pick(seed: number, address: string, count: number): number;
  /** Whether the current call has blocked the page for too long. */
  isOverdue(): boolean;
  /** A regular expression starts to match. Until `endMatch`, the interpreter's second poll aborts the call. */
  beginMatch(): void;
  /** Whether the interpreter has polled since `beginMatch`. */
  wasPolled(): boolean;
  endMatch(): void;
}

/** What the host may call. A result that starts with `FAILED` is a `CallFailure`. */
export interface Guest {
  /** Takes a `LoadRequest` and the evaluated module. Returns a `ModuleReport`. */
  load(request: string, namespace: ModuleNamespace): string;
  /** Takes the id of a process. Returns the name of its kind as JSON. */
  kindOf(id: string): string;
  /** Takes a `NodeConfig`. Returns the index of the new `node` object. */
  addNode(config: string): string;
  /** Takes a `BootRequest` and runs `start`. Returns as `handle` does. */
  boot(request: string): string | undefined;
  /** Takes a `HandleRequest` and runs its handler. The mailbox's `STATUS` says what the result is. */
  handle(request: string): string | undefined;
  /** The same for an event that is in the mailbox. */
  handleMailbox(): string | undefined;
  /** Takes a slot. Returns the number of picks so far, a space, and the encoded state. */
  save(slot: string): string;
  /** Takes a `RestoreRequest`. */
  restore(request: string): string;
  /** Takes a slot. Returns the encoded state. */
  encodeState(slot: string): string;
  /** Takes a slot. Returns the encoded durable fields. */
  encodeDurable(slot: string): string;
  /** Takes a slot. Returns the state with each field encoded separately, for display. Never fails. */
  encodeEachField(slot: string): string;
  /** Takes a `StepsRequest`. */
  addSteps(request: string): string;
  /** Takes a `ClaimRequest`. Returns a `ClaimResult`. */
  checkClaim(request: string): string;
  /** Takes a `SceneRequest`. Returns the module's scene as JSON. */
  scene(request: string): string;
}

export const FAILED = '!';

export interface Failure {
  readonly message: string;
  /** The line in the module, from 1; 0 if unknown. */
  readonly line: number;
}

export interface CallFailure extends Failure {
  /** What the call cost until it failed, in events. */
  readonly effort: number;
}

/** The exports of the rewritten module: its own default, each top-level binding, and the step counter. */
export interface ModuleNamespace {
  readonly default?: unknown;
  /** Sets the step count and returns the previous one. */
  readonly __lcSteps: (count: number) => number;
  readonly [binding: string]: unknown;
}

/** What the host's parser found out about the module. */
export interface LoadRequest {
  /** Names bound at the top level. */
  readonly bindings: readonly string[];
  /** `line:column` of each top-level function in the rewritten module, both from 1. */
  readonly topFunctions: readonly string[];
  /** The module has no getters, proxies or private fields: its objects are plain data, and reading them runs no code. */
  readonly isPlain: boolean;
}

/** An entry of `on`, `timers` or a group of claims. */
export interface Member {
  readonly name: string;
  /** The `typeof` of its value. */
  readonly type: string;
  readonly line: number;
}

/** The members of an object. For any other value, that value as the console prints it. */
export type Members = readonly Member[] | string;

/** What the guest found in one of `kinds`, or in the same keys at the top of the module. The host validates it. */
export interface KindReport {
  readonly keys: readonly string[];
  readonly isStateObject: boolean;
  readonly fields: readonly string[];
  /** Fields whose initial value is an array or a Set. */
  readonly listFields: readonly string[];
  readonly start: Omit<Member, 'name'> | null;
  readonly on: Members;
  readonly timers: Members;
  readonly durable: Json;
}

/** The module's default export as the guest found it. */
export interface ModuleReport extends KindReport {
  /** The field that numbers a role, such as `term`. */
  readonly numberField: string | null;
  /** null if `kinds` is not an object of objects. */
  readonly kinds: readonly (readonly [name: string, report: KindReport])[] | null;
  readonly kindOf: Omit<Member, 'name'> | null;
  readonly scene: Omit<Member, 'name'> | null;
  readonly always: Members;
  readonly atEnd: Members;
  readonly sometimes: Members;
  readonly operations: Json;
  readonly options: Json;
  readonly flaws: Json;
  readonly consistency: Json;
  readonly task: Json;
}

/**
 * What a process knows about itself. It is constant from a start to the next crash. Its JSON is part of a state's key in
 * `verify`, and so decides which of several equally short counterexamples is shown.
 */
export interface NodeConfig {
  readonly id: ProcessId;
  /** All processes. */
  readonly cast: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  readonly flaws: readonly string[];
  readonly seed: number;
  /** The prefix of the addresses of its random picks. */
  readonly address: string;
  readonly options: Readonly<Record<string, unknown>>;
  /** The kind of each process in `cast`, if the module has kinds. */
  readonly kinds?: readonly string[];
}

export interface BootRequest {
  readonly slot: number;
  readonly node: number;
  /** The encoded content of stable storage. */
  readonly durable: string | undefined;
  readonly now: number;
  /** Create the state, but do not run `start`. */
  readonly skipsStart: boolean;
}

/** An array, because it is parsed for every event that does not fit the mailbox. A timer has no sender. */
export type HandleRequest = readonly [slot: number, name: string, now: number, sender: ProcessId | null, data?: Json];

/** `picks` and `state` are the two parts of the result of `save`. The state is not quoted, so it is parsed only once. */
export type RestoreRequest = readonly [slot: number, node: number, picks: number, state: Json];

export type ClaimKind = 'always' | 'atEnd' | 'sometimes';

/** The states of some processes, grouped by where they live. */
export interface ProcessStates {
  /** In this interpreter. */
  readonly slots: Readonly<Record<ProcessId, number>>;
  /** In a built-in protocol: its public fields. */
  readonly plain: Readonly<Record<ProcessId, Fields>>;
  /** In another interpreter: the encoded state. */
  readonly encoded: Readonly<Record<ProcessId, string>>;
}

/** The guest keeps its first `from` steps, and appends the others. */
export interface StepsRequest {
  readonly from: number;
  readonly added: readonly Fields[];
  readonly isUntimed: boolean;
}

/** The data behind a claim's `run` argument. */
export interface RunData {
  /** Set by `verify`, which has no time: every timestamp is 0, and reading one is reported. */
  readonly untimed?: {
    /** Otherwise only the steps that the claim has asked for by name. */
    readonly hasAllSteps: boolean;
  };
  /** The parts of `run` that the module's text names. The host sends no others. */
  readonly mentioned: readonly string[];
  readonly now: number;
  readonly sent: number;
  /** The steps themselves are sent beforehand. */
  readonly stepCount: number;
  readonly inFlight: readonly Fields[];
  readonly operations: readonly object[];
  readonly crashed: ProcessStates;
}

/** The data behind the arguments `(nodes, run)`. */
export interface WorldData {
  readonly processes: readonly ProcessId[];
  readonly up: ProcessStates;
  readonly run: RunData;
}

export interface ClaimRequest extends WorldData {
  readonly kind: ClaimKind;
  readonly claim: string;
}

export interface SceneRequest extends WorldData {
  /** The encoded state of each process that is down. */
  readonly down: Readonly<Record<ProcessId, string>>;
}

/** One bit for each part of `run`. `nodes` stands for the states in another interpreter. */
export const READS = { now: 1, sent: 2, steps: 4, inFlight: 8, operations: 16, crashed: 32, nodes: 64 } as const;

export interface ClaimResult {
  /** `skipped`: the claim read a process that is down. `error`: the claim itself failed. */
  readonly verdict: 'holds' | 'violated' | 'skipped' | 'error';
  /** The claim's own sentence or the error message; may be empty. */
  readonly message: string;
  /** The line of an error; otherwise 0. */
  readonly line: number;
  /** In events. */
  readonly effort: number;
  /** What the claim read, as `READS` bits. */
  readonly reads: number;
  /** Only for an untimed run, and only if the claim was not aborted. */
  readonly listed?: ListedReads | undefined;
}

/** What a claim read, in detail. */
export interface ListedReads {
  /** In the order of their first reading. */
  readonly fields: (readonly [process: ProcessId, field: string])[];
  /** The source of each function by which it selected from `run.steps`; null for any other use of that list. */
  readonly stepTests: (string | null)[];
}
