/**
 * A memoized table for claims: (memory, observation) → next memory or violation. An entry is reused in every state that
 * agrees on the processes that the claim read.
 */
import { present } from '../../core/base/assert.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import type { TraceEvent } from '../../core/model/trace/trace-event.ts';
import { linesFor } from '../../core/sim/changes/rule-lines.ts';
import { optionReaders } from '../../core/sim/engine/resolve-options.ts';
import { NotVerifiable, type ReadSet } from '../../core/sim/protocol/any-order.ts';
import type { Finding, LiveWorld, Monitor } from '../../core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { HashList } from './hash.ts';
import { FIRST_EVENT, Interner } from './intern.ts';
import { Judge, type StateView } from './judge.ts';
import { type Checked, isDecidable, neverClaim, situationNamed } from './never.ts';
import type { Processes } from './processes.ts';
import type { Renaming } from './rename.ts';
import type { Local, Observation } from './tables.ts';

export interface Violation {
  /** Id of the claim. */
  readonly claim: string;
  readonly message: string;
}

type Entry =
  | { readonly memory: number; readonly violation: Violation | undefined }
  /** A decision-tree node: the result depends on this process's state. */
  | { readonly lane: number; readonly by: Map<number, Entry> };

/** An observation that only a goal gets: a step that concerns it has ended. */
export const STEP_END = -1;
const THE_GOAL = [0];

type Judges = readonly (readonly [monitor: number, judge: Judge])[];

/** The claims that a search checks. Only liveness claims in user code can be checked without time. */
export function checkedMonitors(
  protocol: ProtocolDefinition,
  claim: string | undefined,
  atEnd: boolean,
): readonly Checked[] {
  const situation = situationNamed(protocol, claim);
  if (situation !== undefined) return isDecidable(situation) ? [neverClaim(situation, protocol)] : [];
  return protocol.monitors.filter(
    ({ id, type, untimed }) => (type === 'safety' || (atEnd && untimed !== undefined)) && (claim ?? id) === id,
  );
}

/** What each claim of the protocol has read so far. Workers exchange it, so that all hold the same in their states. */
export type Readings = readonly (ReadSet | undefined)[];

export function readingsOf({ monitors, situations }: ProtocolDefinition): Readings {
  return [...monitors, ...situations].map(({ untimed }) => untimed?.readings());
}

export function learnReadings({ monitors, situations }: ProtocolDefinition, readings: Readings): void {
  const all = [...monitors, ...situations];
  for (const [index, reads] of readings.entries()) if (reads !== undefined) all[index]?.untimed?.learn(reads);
}

export class Claims {
  readonly monitors: readonly Checked[];
  private readonly scenario: Scenario;
  /** Claims that reported that they do not apply, with their reasons. */
  readonly undecided = new Map<string, string>();
  /** Whether the search reached a quiescent state and checked the `atEnd` claims in it. */
  reachedQuiescence = false;
  /** Leaves out the claims in code that read the history, which are asked anew for almost every step of a walk. */
  skipsHistory = false;
  private readonly codeValues = new Interner();
  private readonly builtInValues = new Interner({ isForLabClaims: true });
  /** For each monitor, its memories by id, each with its table entries by observation. */
  private readonly memories: { readonly value: unknown; readonly entries: Map<number, Entry> }[][];
  private readonly ids: Map<number, number>[];
  /** For each monitor, the fingerprints of its memories. */
  readonly hashes: readonly HashList[];
  /**
   * Bit sets for sleep sets (`sleep.ts`): the claims called since `resetFootprint`, and the processes that they read.
   */
  calledClaims = 0;
  readProcesses = 0;
  /** For each observation, the monitors that subscribe to it. */
  private readonly subscribers: (readonly number[])[] = [];
  /** Whether the one claim is that the goal is never reached. */
  readonly hasGoal: boolean;
  /** For each local state, the id of what the goal sees of it. */
  private readonly views: number[] = [];
  private nextEventId = FIRST_EVENT;
  private readonly options: ReturnType<typeof optionReaders>;
  /** By monitor; undefined for a built-in claim. */
  private readonly judgeOf: readonly (Judge | undefined)[];
  /** The claims in user code: safety claims and `atEnd` claims. */
  private readonly judges: Judges;
  private readonly endJudges: Judges;

  constructor(scenario: Scenario, protocol: ProtocolDefinition, claim: string | undefined, atEnd: boolean) {
    this.scenario = scenario;
    this.monitors = checkedMonitors(protocol, claim, atEnd);
    this.hasGoal = this.monitors[0]?.sees !== undefined;
    this.options = optionReaders(protocol, scenario);
    this.judgeOf = this.monitors.map(
      ({ id, untimed }, monitor) =>
        untimed &&
        new Judge(untimed, this.codeValues, (memory, { processes, locals }, inFlight) => {
          const past = this.memoryOf(monitor, memory);
          return untimed.judge(past, this.worldFor(processes, undefined, locals, [], id), inFlight);
        }),
    );
    const judgesOf = (type: Monitor['type']): Judges =>
      this.judgeOf.flatMap((judge, monitor) =>
        judge && this.monitors[monitor]?.type === type ? [[monitor, judge]] : [],
      );
    this.judges = judgesOf('safety');
    this.endJudges = judgesOf('liveness');
    this.memories = this.monitors.map(() => []);
    this.ids = this.monitors.map(() => new Map());
    this.hashes = this.monitors.map(() => new HashList());
  }

  /** Whether any claim subscribes to this event kind or step name. */
  isWatched(kind: string, step?: string): boolean {
    return this.monitors.some((_, monitor) => this.subscribesTo(monitor, kind, step));
  }

  get hasCodeClaims(): boolean {
    return this.judges.length > 0;
  }

  get checksAtEnd(): boolean {
    return this.endJudges.length > 0;
  }

  /** Whether a claim reads the messages in flight. */
  get seesMessages(): boolean {
    return this.judgeOf.some((judge) => judge?.readings.inFlight);
  }

  /** Whether a claim has read history or messages that the states do not hold. A new `System` holds them. */
  get isOutdated(): boolean {
    return this.judgeOf.some((judge) => judge !== undefined && judge.readings !== judge.claim.readings());
  }

  resetFootprint(): void {
    this.calledClaims = 0;
    this.readProcesses = 0;
  }

  start(): readonly number[] {
    return this.monitors.map(({ start, untimed }, monitor) =>
      this.memoryId(monitor, untimed === undefined ? start : untimed.start),
    );
  }

  /** Shows the scenario's `initial` state to the built-in claims, and updates `memories` in place. */
  judgeInitial({ processes, locals }: StateView, memories: Int32Array): Violation | undefined {
    if (Object.keys(this.scenario.initial).length === 0) return undefined;
    for (const [monitor, { id, judgeInitial }] of this.monitors.entries()) {
      if (judgeInitial === undefined) continue;
      const [memory, finding] = judgeInitial(this.worldFor(processes, undefined, locals, [], id));
      memories[monitor] = this.memoryId(monitor, memory);
      const violation = this.violationIn(id, finding);
      if (violation !== undefined) return violation;
    }
    return undefined;
  }

  /** Checks the safety claims in user code. */
  judge(view: StateView, memories: Int32Array): Violation | undefined {
    return this.runJudges(this.judges, view, memories);
  }

  /** Checks the `atEnd` claims. Call it only in a quiescent state. */
  judgeEnd(view: StateView, memories: Int32Array): Violation | undefined {
    this.reachedQuiescence = true;
    return this.runJudges(this.endJudges, view, memories);
  }

  /** Records the built-in claims that do not apply with these options. */
  recordInapplicable(processes: Processes, locals: Int32Array): void {
    for (const { id, start, conclude, untimed } of this.monitors)
      if (untimed === undefined)
        this.violationIn(id, conclude?.(start, this.worldFor(processes, undefined, locals, [], id)));
  }

  private violationIn(claim: string, finding: Finding | undefined): Violation | undefined {
    if (finding?.holds === null) this.undecided.set(claim, finding.message);
    return finding?.holds === false ? { claim, message: finding.message } : undefined;
  }

  private runJudges(judges: Judges, view: StateView, memories: Int32Array): Violation | undefined {
    for (const [monitor, judge] of judges) {
      if (this.skipsHistory && judges === this.judges && judge.readsHistory) continue;
      const message = judge.check(memories[monitor] as number, view);
      if (message !== undefined) return { claim: present(this.monitors[monitor], 'claim').id, message };
    }
    return undefined;
  }

  /** Passes one observation to its subscribers and updates `memories` in place. */
  observe(processes: Processes, observation: number, locals: Int32Array, memories: Int32Array): Violation | undefined {
    for (const monitor of this.subscribersOf(processes, observation)) {
      const memory = memories[monitor] as number;
      const { entries } = present(this.memories[monitor]?.[memory], 'memory');
      let entry = entries.get(observation);
      while (entry !== undefined && 'lane' in entry) {
        this.readProcesses |= 1 << entry.lane;
        entry = entry.by.get(this.viewOf(processes, locals[entry.lane] as number));
      }
      entry ??= this.computeEntry(processes, monitor, memory, observation, locals);
      this.calledClaims |= 1 << monitor;
      if (entry.violation !== undefined) return entry.violation;
      memories[monitor] = entry.memory;
    }
    return undefined;
  }

  /** The same for two local states that the claims cannot tell apart. */
  viewOf(processes: Processes, local: number): number {
    if (!this.hasGoal) return local;
    const { lane, snapshot, up } = processes.locals[local] as Local;
    this.views[local] ??= this.codeValues.idOf(this.monitors[0]?.sees?.(processes.idOf(lane), snapshot, up));
    return this.views[local];
  }

  memoryOf(monitor: number, memory: number): unknown {
    return present(this.memories[monitor]?.[memory], 'memory').value;
  }

  renamedMemory(monitor: number, memory: number, renaming: Renaming): number {
    return this.memoryId(monitor, renaming.of(this.memoryOf(monitor, memory)));
  }

  private subscribersOf(processes: Processes, observation: number): readonly number[] {
    const known = observation === STEP_END ? THE_GOAL : this.subscribers[observation];
    if (known !== undefined) return known;
    const observed = present(processes.observations[observation], 'event');
    const step = observed.kind === 'step' ? observed.name : undefined;
    const found = [...this.monitors.keys()].filter((monitor) => this.subscribesTo(monitor, observed.kind, step));
    this.subscribers[observation] = found;
    return found;
  }

  private subscribesTo(monitor: number, kind: string, step = kind): boolean {
    const { on } = present(this.monitors[monitor], 'claim');
    const judge = this.judgeOf[monitor];
    if (judge === undefined) return on.includes(step) || on.includes('*');
    const { steps, operations, sent } = judge.readings;
    if (kind === 'step') return steps === 'all' || steps.includes(step);
    return kind === 'send' ? sent : (kind === 'invoke' || kind === 'respond') && operations;
  }

  private computeEntry(processes: Processes, monitor: number, memory: number, observation: number, locals: Int32Array) {
    const { id, observe, afterStep, conclude, untimed } = present(this.monitors[monitor], 'claim');
    const { value, entries } = present(this.memories[monitor]?.[memory], 'memory');
    const observed = processes.observations[observation];
    const read: number[] = [];
    const world = this.worldFor(processes, observed, locals, read, id);
    const event = observed && eventOf(observed, this.nextEventId++, id);
    const [next, finding] =
      event === undefined
        ? present(afterStep, 'goal')(value, world)
        : untimed === undefined
          ? observe(value, world, event)
          : [untimed.remember(value, world, event), undefined];
    // A run may end after any event, and some claims decide only at the end.
    const violation = this.violationIn(id, finding ?? (untimed === undefined ? conclude?.(next, world) : undefined));
    const entry = { memory: next === value ? memory : this.memoryId(monitor, next), violation };
    insertEntry(
      entries,
      observation,
      read,
      locals.map((local) => this.viewOf(processes, local)),
      entry,
    );
    for (const lane of read) this.readProcesses |= 1 << lane;
    return entry;
  }

  private memoryId(monitor: number, value: unknown): number {
    const ids = present(this.ids[monitor], 'claim');
    const memories = present(this.memories[monitor], 'claim');
    const values = this.monitors[monitor]?.untimed === undefined ? this.builtInValues : this.codeValues;
    const id = values.idOf(value);
    const known = ids.get(id);
    if (known !== undefined) return known;
    ids.set(id, memories.length);
    this.hashes[monitor]?.copy(values.hashes, id);
    return memories.push({ value, entries: new Map() }) - 1;
  }

  /** Records in `read` each process whose state the claim reads. */
  private worldFor(
    processes: Processes,
    observed: Observation | undefined,
    locals: Int32Array,
    read: number[],
    claim: string,
  ): LiveWorld {
    const { scenario, options } = this;
    const localOf = (process: ProcessId) => {
      const lane = processes.lanes.indexOf(process);
      if (!read.includes(lane)) read.push(lane);
      return present(processes.locals[locals[lane] ?? -1], process);
    };
    const refuseTime = (): never => {
      throw new NotVerifiable(`The claim ${claim} looks at times, and here time is left aside`);
    };
    return {
      get now() {
        return refuseTime();
      },
      duration: scenario.duration,
      wasHeld: false,
      mayBeLate: false,
      model: scenario.model,
      transport: scenario.network.transport,
      delayBound: scenario.network.delay[1],
      initial: scenario.initial,
      codeLine: scenario.code?.line ?? 1,
      processes: scenario.processes,
      clients: scenario.clients,
      statusOf: (process) => (localOf(process).up ? 'up' : 'crashed'),
      isCorrupt: () => false,
      snapshotOf: (process) => localOf(process).snapshot,
      connected: () => true,
      keeps: () => false,
      figuresOf: refuseTime,
      driftOf: () => 0,
      ...options,
      rulesOf: (process) => linesFor(scenario, process),
      clockOf: refuseTime,
      asked: (operation) => {
        const { at: _, ...asked } = present(processes.requests.get(operation), 'operation');
        return asked;
      },
      answered: (operation) =>
        observed?.kind === 'respond' && observed.operation === operation ? observed.answer : undefined,
    };
  }
}

/** Inserts an entry into the decision tree, with one level per process that the claim read, in reading order. */
function insertEntry(
  entries: Map<number, Entry>,
  key: number,
  read: readonly number[],
  locals: Int32Array,
  entry: Entry,
) {
  let node = entries;
  let at = key;
  for (const lane of read) {
    const existing = node.get(at);
    const fork = existing !== undefined && 'lane' in existing ? existing : { lane, by: new Map<number, Entry>() };
    node.set(at, fork);
    node = fork.by;
    at = locals[lane] as number;
  }
  node.set(at, entry);
}

function eventOf(observed: Observation, id: number, claim: string): TraceEvent {
  const refuseTime = {
    enumerable: false,
    get: () => refuse(`The claim ${claim} looks at clocks, and here time is left aside`),
  };
  const message = {
    enumerable: false,
    get: () => refuse(`The claim ${claim} tells messages apart by their numbers, and here they have none`),
  };
  const event =
    observed.kind === 'respond'
      ? { kind: observed.kind, operation: observed.operation, process: observed.process }
      : observed;
  return Object.defineProperties({ ...event, id } as TraceEvent, {
    at: refuseTime,
    clock: refuseTime,
    lamport: refuseTime,
    vector: refuseTime,
    ...(observed.kind === 'send' || observed.kind === 'receive' ? { message } : {}),
  });
}

function refuse(reason: string): never {
  throw new NotVerifiable(reason);
}
