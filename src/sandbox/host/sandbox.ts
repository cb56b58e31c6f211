/** One untrusted module, as the rest of the host uses it: runs its handlers and claims on immutable versions of states. */
import { keptIn } from '../../core/base/memoize.ts';
import type { PersistentVector } from '../../core/base/persistent-vector.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import { drawWithin } from '../../core/sim/randomness.ts';
import type {
  CallFailure,
  ClaimRequest,
  ClaimResult,
  Failure,
  Fields,
  Guest,
  ModuleReport,
  SceneRequest,
  StepsRequest,
} from '../shared/calls.ts';
import { type HandlerInput, type HandlerResult, isFailure, readFailure } from './exchange.ts';
import { Interpreter, type ModuleSource, OUT_OF_MEMORY, type RawResult, REGEXP_TOO_LONG } from './interpreter.ts';
import { Slots } from './slots.ts';
import type { Origin, Version } from './version.ts';

/** Each takes a few MB. Four serve the current run, a comparison, and what was open just before. */
const MAX_INTERPRETERS = 4;
/** The sandboxes that have an interpreter, oldest first. */
const active: Sandbox[] = [];

const MAX_CACHED_BOOTS = 64;
/** The usual effort between two checkpoints, in events. It bounds the cost of rebuilding a version. */
const CHECKPOINT_INTERVAL = 32;
/** A large state is saved less often, so that checkpoints take about this many characters per event. */
const CHECKPOINT_CHARACTERS = 64;
const MAX_CHECKPOINT_INTERVAL = 512;
/** An estimate for a call that was aborted from outside, in events. */
const ABORTED_EFFORT = 400;

/** What a handler did, with the new version. After a failure, the version is the one from before. */
export type HandlerOutcome =
  | { readonly version: Version; readonly result: HandlerResult }
  | { readonly version: Version; readonly failure: Failure };

interface HandlerCall {
  readonly slot: number;
  readonly raw: RawResult;
}

export class Sandbox {
  /** Effort beyond one event per event: heavy handlers, claims and replays. The kernel ends a slice by it. */
  effort = 0;
  private readonly code: string;
  private readonly source: ModuleSource;
  private readonly mentioned = new Map<string, boolean>();
  private liveSlots: Slots | undefined;
  /** The kernel starts each process twice, and again after each edit of the scenario. */
  private readonly boots = new Map<string, HandlerOutcome>();
  private readonly kinds = new Map<ProcessId, Result<unknown, Failure>>();
  private revisions = 0;
  /** The steps that the guest already has. */
  private sentSteps: readonly Fields[] = [];
  /** Replaces random picks while `verify` tries each choice. */
  private choose: ((count: number) => number) | undefined;
  private readonly canonicalVersions = new Map<string, Version>();

  constructor(code: string, source: ModuleSource) {
    this.code = code;
    this.source = source;
  }

  get report(): ModuleReport | Failure {
    return this.slots.interpreter.report;
  }

  /** Whether the word occurs in the module. Parts of a run that it never names need not be tracked. */
  mentions(word: string): boolean {
    return keptIn(this.mentioned, word, () => new RegExp(`\\b${word}\\b`).test(this.code));
  }

  /** What the module's `kindOf` says: the name of one of its kinds. */
  kindOf(id: ProcessId): Result<unknown, Failure> {
    return keptIn(this.kinds, id, () => this.ask('kindOf', () => id));
  }

  /** What the module's `scene` returns, as untrusted JSON. */
  scene(request: () => SceneRequest): Result<unknown, Failure> {
    return this.ask('scene', () => JSON.stringify(request()));
  }

  private ask(name: keyof Guest, request: () => string): Result<unknown, Failure> {
    const text = this.withRetry(() => this.slots.interpreter.call(name, request(), 'guarded'));
    if (typeof text !== 'string') return fail(text);
    return isFailure(text) ? fail(readFailure(text)) : ok(JSON.parse(text));
  }

  /** Starts a process. `durable` is the encoded content of stable storage. Equal arguments give the same version. */
  boot(config: string, durable: string | undefined, now: number): HandlerOutcome {
    if (this.choose !== undefined) return this.bootUncached(config, durable, now);
    const key = `${config} ${now} ${durable}`;
    const outcome = this.boots.get(key) ?? this.bootUncached(config, durable, now);
    if (this.boots.size >= MAX_CACHED_BOOTS) this.boots.clear();
    this.boots.set(key, outcome);
    return outcome;
  }

  private bootUncached(config: string, durable: string | undefined, now: number): HandlerOutcome {
    if (this.liveSlots?.hasRoomFor(config) === false) this.discardInterpreter();
    const origin = { kind: 'boot', durable, now, skipsStart: false } as const;
    // If `start` fails, the process keeps its initial values, and a rebuild must not run `start` again.
    const unstarted: Version = {
      ...{ config, origin: { ...origin, skipsStart: true } },
      ...{ replayEffort: 0, savedLength: 0, revision: ++this.revisions, lastSlot: 0 },
    };
    const call = this.withRetry(() => {
      const { slot, node } = this.slots.allocate(config);
      return { slot, raw: this.slots.interpreter.boot({ ...origin, slot, node }, 'guarded') };
    });
    return this.outcomeOf(unstarted, origin, call);
  }

  handle(before: Version, input: HandlerInput): HandlerOutcome {
    const call = this.withRetry(() => {
      const { slots } = this;
      const slot = slots.slotOf(before);
      return { slot, raw: slots.interpreter.handle(slot, input, 'guarded') };
    });
    return this.outcomeOf(before, { kind: 'handled', before, input }, call);
  }

  private outcomeOf(before: Version, origin: Origin, call: HandlerCall | CallFailure): HandlerOutcome {
    if ('message' in call) return this.failed(before, call);
    const { slots } = this;
    const { slot, raw } = call;
    const result = slots.interpreter.resultOf(raw, slots.peersOf(slot));
    if ('message' in result) return this.failed(before, result, slot);
    const { config, savedLength } = before;
    this.effort += result.effort;
    const revision = result.changed ? ++this.revisions : before.revision;
    const replayEffort = before.replayEffort + result.effort + (origin.kind === 'handled' ? 1 : 0);
    let version: Version = { config, origin, replayEffort, savedLength, revision, lastSlot: slot };
    if (replayEffort >= checkpointInterval(savedLength)) {
      const text = slots.interpreter.call('save', String(slot), 'trusted');
      if (isFailure(text)) return this.failed(before, readFailure(text), slot);
      version = { ...version, origin: { kind: 'saved', text }, replayEffort: 0, savedLength: text.length };
    }
    slots.assign(slot, version);
    return { version, result };
  }

  /** The state in the slot may be half changed, so it is dropped. */
  private failed(before: Version, failure: CallFailure, slot?: number): HandlerOutcome {
    if (slot !== undefined) this.slots.release(slot);
    this.effort += failure.effort;
    return { version: before, failure };
  }

  /** `request` is called again after a retry, since slots and steps belong to one interpreter. */
  checkClaim(request: () => ClaimRequest): ClaimResult {
    const text = this.withRetry(() => this.slots.interpreter.call('checkClaim', JSON.stringify(request()), 'guarded'));
    const result: ClaimResult = typeof text === 'string' ? JSON.parse(text) : { verdict: 'error', ...text, reads: 0 };
    this.effort += result.effort;
    return result;
  }

  /** The slot that holds the version, for a `ClaimRequest`. */
  slotOf(version: Version): number {
    return this.slots.slotOf(version);
  }

  /** Sends the steps that the guest lacks, and returns the `stepCount` for a `ClaimRequest`. */
  sendSteps(all: PersistentVector<Fields>): number {
    return this.mentions('steps') ? this.addSteps(all, (index) => all.get(index), false) : 0;
  }

  /** The same for `verify`. */
  sendUntimedSteps(all: readonly Fields[]): number {
    return this.addSteps(all, (index) => all[index], true);
  }

  private addSteps(
    all: PersistentVector<Fields> | readonly Fields[],
    stepAt: (index: number) => Fields | undefined,
    isUntimed: boolean,
  ): number {
    // Steps are immutable, so two runs that share a step also share all earlier ones.
    let from = Math.min(this.sentSteps.length, all.length);
    while (from > 0 && this.sentSteps[from - 1] !== stepAt(from - 1)) from -= 1;
    const added = all.slice(from);
    const request: StepsRequest = { from, added, isUntimed };
    if (added.length > 0) this.slots.interpreter.call('addSteps', JSON.stringify(request), 'trusted');
    this.sentSteps = [...this.sentSteps.slice(0, from), ...added];
    return all.length;
  }

  /** The fields that survive a crash; a failure if one holds something that is not data. */
  encodeDurable(version: Version): string | Failure {
    const text = this.read('encodeDurable', version);
    return isFailure(text) ? readFailure(text) : text;
  }

  /** What is left of the state after a crash: its durable fields, and the first values of the others. */
  afterCrash(version: Version): Version {
    const durable = this.encodeDurable(version);
    if (typeof durable !== 'string') return version;
    return { ...version, origin: { kind: 'boot', durable, now: 0, skipsStart: true }, replayEffort: 0 };
  }

  /** The state for claims in another interpreter; undefined if it holds something that is not data. */
  encodeState(version: Version): string | undefined {
    if (version.origin.kind === 'saved') return withoutPicks(version.origin.text);
    const text = this.read('encodeState', version);
    return isFailure(text) ? undefined : text;
  }

  /** The state for display. `data-tree.ts` reads it. */
  encodeEachField(version: Version): string {
    return this.read('encodeEachField', version);
  }

  private read(name: keyof Guest, version: Version): string {
    return this.slots.interpreter.call(name, String(this.slotOf(version)), 'trusted');
  }

  /** Runs with these choices in place of random picks. Also returns how many options each pick had. */
  withChoices<Value>(choices: readonly number[], run: () => Value): readonly [Value, readonly number[]] {
    const counts: number[] = [];
    this.choose = (count) => choices[counts.push(count) - 1] ?? 0;
    try {
      return [run(), counts];
    } finally {
      this.choose = undefined;
    }
  }

  /**
   * One shared version for all equal states, and the text that identifies it. For a process that is down, only stable
   * storage counts. `readsClock`: some handler has read `node.now` since the last call.
   */
  canonical(version: Version, isUp: boolean) {
    const known = isUp && version.origin.kind === 'saved' ? version.origin.text : undefined;
    const saved = known ?? this.read(isUp ? 'save' : 'encodeDurable', version);
    if (isFailure(saved)) throw new NotVerifiable(readFailure(saved).message);
    // The number of picks is dropped: it only addresses random draws.
    const text = isUp ? withoutPicks(saved) : saved;
    const key = `${isUp}${version.config}${text}`;
    const origin: Origin = isUp
      ? { kind: 'saved', text: `0 ${text}` }
      : { kind: 'boot', durable: text, now: 0, skipsStart: true };
    const shared = this.canonicalVersions.get(key) ?? {
      ...version,
      origin,
      replayEffort: 0,
      revision: ++this.revisions,
    };
    this.canonicalVersions.set(key, shared);
    // The slot holds that state now, which saves restoring it for the next event.
    if (isUp && known === undefined) this.slots.assign(version.lastSlot, shared);
    return { version: shared, text, readsClock: this.slots.interpreter.takeClockRead() };
  }

  /**
   * An aborted call is tried once more in a new interpreter, where no other state takes memory and polls start at a known
   * point. That makes the verdict the same in every run. A regular expression needs no retry: its steps count from zero.
   */
  private withRetry<Value>(call: () => Value, isRetry = false): Value | CallFailure {
    try {
      return call();
    } catch (error) {
      const message = abortMessage(error);
      this.discardInterpreter();
      if (isRetry || message === REGEXP_TOO_LONG) return { message, line: 0, effort: ABORTED_EFFORT };
      return this.withRetry(call, true);
    }
  }

  /** Creates the interpreter on demand, and discards the oldest one if there are too many. */
  private get slots(): Slots {
    if (this.liveSlots !== undefined) return this.liveSlots;
    while (active.length >= MAX_INTERPRETERS) active[0]?.discardInterpreter();
    const interpreter = new Interpreter(
      this.source,
      (seed, address, count) => this.choose?.(count) ?? drawWithin(seed, address, [0, count - 1]),
    );
    this.liveSlots = new Slots(interpreter, (events) => {
      this.effort += events;
    });
    active.push(this);
    return this.liveSlots;
  }

  private discardInterpreter(): void {
    if (this.liveSlots === undefined) return;
    active.splice(active.indexOf(this), 1);
    this.liveSlots.interpreter.dispose();
    this.liveSlots = undefined;
    this.sentSteps = [];
  }
}

/** The encoded state in the result of `save`. */
function withoutPicks(saved: string): string {
  return saved.slice(saved.indexOf(' ') + 1);
}

function checkpointInterval(savedLength: number): number {
  return Math.min(MAX_CHECKPOINT_INTERVAL, Math.max(CHECKPOINT_INTERVAL, savedLength / CHECKPOINT_CHARACTERS));
}

/** The message for users. Any other error is a bug in the sandbox, and is rethrown. */
function abortMessage(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  if (message === 'interrupted') return 'this does not end: it was stopped';
  if (message === OUT_OF_MEMORY) return 'this takes too much memory';
  if (message === REGEXP_TOO_LONG) return message;
  if (/stack/i.test(message)) return 'this calls itself too often';
  throw error;
}
