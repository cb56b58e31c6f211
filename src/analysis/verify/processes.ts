/**
 * A memoized transition table for single processes: (state, event) → next state, messages and observations. Each entry
 * is computed once, by the same machines that the simulator runs. States and messages are interned as integers.
 */

import { present, unreachable } from '../../core/base/assert.ts';
import { ok } from '../../core/base/result.ts';
import type { Json, ProcessId, Scenario } from '../../core/model/scenario.ts';
import { tryTransition } from '../../core/sim/changes/changed-protocol.ts';
import { changesIn } from '../../core/sim/changes/rule-changes.ts';
import type { ProcessEffect } from '../../core/sim/engine/carry-out.ts';
import { initialStorage } from '../../core/sim/engine/process-record.ts';
import { Requests } from '../../core/sim/engine/requests.ts';
import { optionsByProcess, resolveOptions } from '../../core/sim/engine/resolve-options.ts';
import { timerName } from '../../core/sim/engine/timers.ts';
import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import { machineFor, promptNamed, promptsOf } from '../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { type Effect, type ProcessEvent, start, transition } from '../../core/sim/statechart/actor.ts';
import type { ProcessInput, Snapshot } from '../../core/sim/statechart/machine.ts';
import { nextChoices } from './choices.ts';
import { HashList } from './hash.ts';
import { Interner } from './intern.ts';
import type { Renaming } from './rename.ts';
import {
  keyOf,
  type Local,
  type LocalEvent,
  type LocalReaction,
  type Message,
  type Observation,
  type ObservationBody,
  PROMPT,
  type Timer,
} from './tables.ts';

/** Clocks always read zero. */
const READING = { wall: 0, monotonic: 0 };
/** Maximum workload operations in a search. A repeating workload entry can have very many. */
const MAX_OPERATIONS = 1_000;
/** Maximum alternatives of one handler that calls `pick`. */
const MAX_ALTERNATIVES = 1_000;

export class Processes {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly lanes: readonly ProcessId[];
  readonly locals: Local[] = [];
  readonly messages: Message[] = [];
  readonly observations: Observation[] = [];
  /** Fingerprints, indexed by id. */
  readonly localHashes = new HashList();
  readonly messageHashes = new HashList();
  /** Each client's operations in order, as indices into `requests`. */
  readonly operationsOf: ReadonlyMap<ProcessId, readonly number[]>;
  readonly requests: Requests;
  /** Likely mistakes in user code, each with its scenario line. */
  readonly warnings = new Set<string>();
  private readonly values = new Interner();
  /** One map per table. It maps the interned id of an item's key to the item's index in that table. */
  private readonly ids = {
    local: new Map<number, number>(),
    message: new Map<number, number>(),
    observation: new Map<number, number>(),
  };
  private readonly reactions: Map<number, LocalReaction>[] = [];
  private readonly isWatched: (kind: string, step?: string) => boolean;
  private readonly tagged = { copy: [] as number[], orphan: [] as number[] };
  private readonly laneOf: ReadonlyMap<ProcessId, number>;

  constructor(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    isWatched: (kind: string, step?: string) => boolean,
    operations = MAX_OPERATIONS,
  ) {
    this.scenario = scenario;
    this.protocol = protocol;
    this.isWatched = isWatched;
    this.lanes = [...scenario.processes, ...scenario.clients];
    this.laneOf = new Map(this.lanes.map((id, lane) => [id, lane]));
    this.requests = new Requests(scenario);
    const byClient = new Map<ProcessId, number[]>(scenario.clients.map((client) => [client, []]));
    for (let index = 0; index < Math.min(operations, MAX_OPERATIONS); index += 1)
      byClient.get(this.requests.get(index)?.client ?? '')?.push(index);
    this.operationsOf = byClient;
  }

  idOf(lane: number): ProcessId {
    return present(this.lanes[lane], 'process');
  }

  /** The state of a process that has not started yet. As in the kernel, claims see its initial snapshot. */
  unstarted(lane: number): number {
    const id = this.idOf(lane);
    const [snapshot] = start(this.machineOf(lane), this.inputOf(lane, initialStorage(this, id), 0));
    const operations = this.operationsOf.get(id)?.length ?? 0;
    const none = { role: undefined, starts: 0, timers: [], asked: 0, answered: 0, queued: [], invoked: [] };
    return this.localId({ lane, up: true, snapshot, ...none, triggers: this.triggersOf(id), operations });
  }

  react(local: number, event: LocalEvent): LocalReaction {
    const table = present(this.reactions[local], 'process state');
    const key = keyOf(event);
    const cached = table.get(key);
    if (cached !== undefined) return cached;
    const reaction = this.computeAlternatives(present(this.locals[local], 'process state'), event);
    table.set(key, reaction);
    return reaction;
  }

  withTag(message: number, tag: NonNullable<Message['tag']>): number {
    const known = this.tagged[tag];
    known[message] ??= this.internMessage({ ...present(this.messages[message], 'message'), tag });
    return known[message];
  }

  renamedLocal(local: number, renaming: Renaming, lanes: readonly number[]): number {
    const before = present(this.locals[local], 'process state');
    const { lane, snapshot, role, timers } = before;
    return this.localId({
      ...before,
      lane: lanes[lane] ?? lane,
      snapshot: { ...snapshot, context: renaming.of(snapshot.context) } as Snapshot,
      role: renaming.of(role),
      timers: renaming.of(timers),
    });
  }

  renamedMessage(message: number, renaming: Renaming, lanes: readonly number[]): number {
    const { from, to, event } = present(this.messages[message], 'message');
    return this.internMessage({ from: lanes[from] ?? from, to: lanes[to] ?? to, event: renaming.of(event) });
  }

  private computeAlternatives(local: Local, event: LocalEvent): LocalReaction {
    const code = this.protocol.anyOrder;
    if (code === undefined) return this.compute(local, event);
    const alternatives: LocalReaction[] = [];
    for (let choices: readonly number[] | undefined = []; choices !== undefined;) {
      const [alternative, counts] = code.picking(choices, () => this.compute(local, event));
      const taken: readonly number[] = choices;
      const picks = counts.map((count, index) => ({ count, place: taken[index] ?? 0 }));
      alternatives.push(picks.length === 0 ? alternative : { picks, ...alternative });
      if (alternatives.length > MAX_ALTERNATIVES)
        throw new NotVerifiable(`${this.lanes[local.lane]} picks in more than ${MAX_ALTERNATIVES} ways at once`);
      choices = nextChoices(picks);
    }
    const [first] = alternatives;
    return alternatives.length === 1 ? present(first, 'way') : { ...present(first, 'way'), alternatives };
  }

  private compute(local: Local, event: LocalEvent): LocalReaction {
    switch (event.kind) {
      case 'rest':
        return this.reaction(
          { ...local, snapshot: this.protocol.anyOrder?.rest(local.snapshot) ?? local.snapshot },
          [],
          [],
        );
      case 'start':
        return this.restart(local);
      case 'crash': {
        const crashed = { ...local, up: false, timers: [], role: undefined, queued: [] };
        const sends = local.starts > 0 ? this.protocol.sendsAtCrash?.(local.snapshot) : undefined;
        const { sent = [], observations = [] } = sends ? this.applyEffects(local, sends, []) : {};
        return this.reaction(crashed, sent, [...observations, ...this.observationsOf(local, { kind: 'crash' })]);
      }
      case 'skip':
        return this.reaction({ ...local, asked: local.asked + 1 }, [], []);
      case 'ask': {
        const index = this.nextOperation(local);
        const operation = this.requests.operation(index);
        const asked = { ...local, asked: local.asked + 1, queued: [...local.queued, index] };
        return this.dispatch(asked, { type: 'ask', operation }, []);
      }
      case 'message': {
        const { event: received, from } = present(this.messages[event.message], 'message');
        const { type, payload } = received as ProcessEvent & { readonly payload: Json }; // as stored by `messageId`
        const sender = this.idOf(from);
        return this.dispatch(
          local,
          received,
          this.observationsOf(local, { kind: 'receive', type, from: sender, payload }),
        );
      }
      case 'timer':
        return this.fire(local, present(local.timers[event.index], 'timer'));
      case 'trigger': {
        const name = present(local.triggers[event.index], 'trigger');
        const prompt = promptNamed(this.promptsOf(local.lane), name);
        const unset = { id: '', name, event: present(prompt, 'prompt').event };
        const timer = local.timers.find((one) => one.name === name) ?? unset;
        return this.fire({ ...local, triggers: local.triggers.toSpliced(event.index, 1) }, timer);
      }
    }
  }

  private fire(local: Local, timer: Timer): LocalReaction {
    const timers = local.timers.filter((other) => other !== timer || other.id === PROMPT);
    return this.dispatch(
      { ...local, timers },
      timer.event,
      this.observationsOf(local, { kind: 'timer', timer: timer.name }),
    );
  }

  /** Starts from the scenario's `initial` values the first time, and from stable storage after a crash. */
  private restart(local: Local): LocalReaction {
    const { lane, starts: incarnation } = local;
    const stable = incarnation === 0 ? initialStorage(this, this.idOf(lane)) : this.protocol.stable(local.snapshot);
    const [snapshot, effects] = start(this.machineOf(lane), this.inputOf(lane, stable, incarnation));
    const timers = this.promptsOf(lane)
      .filter(({ isTimeout }) => isTimeout)
      .map(({ name, event }) => ({ id: PROMPT, name, event }));
    const started: Local = { ...local, up: true, snapshot, timers, role: undefined, starts: incarnation + 1 };
    return this.applyEffects(started, effects, local.up ? [] : this.observationsOf(local, { kind: 'restart' }));
  }

  private dispatch(local: Local, event: ProcessEvent, before: readonly number[]): LocalReaction {
    const input = this.protocol.readsClock === true ? { ...event, reading: READING } : event;
    const given = [this.machineOf(local.lane), local.snapshot, input] as const;
    const reaction = this.scenario.rules === undefined ? ok(transition(...given)) : tryTransition(...given);
    const [snapshot, effects] = reaction.ok ? reaction.value : [local.snapshot, [reaction.error]];
    return this.applyEffects(snapshot === local.snapshot ? local : { ...local, snapshot }, effects, before);
  }

  /** Applies effects in the kernel's order: a role change comes before the effects of the same event. */
  private applyEffects(local: Local, effects: readonly Effect[], before: readonly number[]): LocalReaction {
    const observations = [...before];
    const sent: number[] = [];
    const role = this.protocol.roleOf?.(local.snapshot, local.role);
    let { timers, queued, invoked, answered } = local;
    if (role !== undefined && role !== local.role)
      observations.push(...this.observationsOf(local, { kind: 'step', name: 'role', detail: role }));
    for (const effect of effects as readonly ProcessEffect[]) {
      switch (effect.type) {
        case 'send':
          sent.push(this.messageId(local.lane, effect.params));
          observations.push(...this.observationsOf(local, { kind: 'send', ...effect.params }));
          break;
        case 'step':
          observations.push(...this.observationsOf(local, { kind: 'step', ...effect.params }));
          break;
        case 'invoke': {
          const operation = present(queued[0], 'operation that was asked for');
          observations.push(...this.observationsOf(local, { kind: 'invoke', operation }));
          [queued, invoked] = [queued.slice(1), [...invoked, operation]];
          break;
        }
        case 'respond': {
          const { number = invoked.length, ...answer } = effect.params;
          const operation = present(invoked[number - 1], 'operation that is answered');
          observations.push(...this.observationsOf(local, { kind: 'respond', operation, answer }));
          answered += 1;
          break;
        }
        case 'xstate.raise':
          timers = withTimer(timers, effect.params);
          break;
        case 'xstate.cancel':
          timers = timers.filter(({ id }) => id !== effect.params.sendId);
          break;
        // Clocks are frozen, and `note` and `weigh` are invisible to processes and claims.
        case 'stepClock':
        case 'slewClock':
        case 'note':
        case 'weigh':
          break;
        default:
          unreachable(effect);
      }
    }
    const next: Local = { ...local, role: role ?? local.role, timers, queued, invoked, answered };
    return this.reaction(next, sent, observations);
  }

  private reaction(next: Local, sent: readonly number[], observations: readonly number[]): LocalReaction {
    return { next: this.localId(next), sent, observations };
  }

  /** A client's next operation, as an index into `requests`. */
  nextOperation({ lane, asked }: Local): number {
    return present(this.operationsOf.get(this.idOf(lane))?.[asked], 'operation');
  }

  private promptsOf(lane: number) {
    return promptsOf(this.protocol, this.idOf(lane), this.scenario.processes);
  }

  /** The `trigger` lines that name a prompt. Other triggers only fire pending timers, which the search tries anyway. */
  private triggersOf(id: ProcessId): readonly string[] {
    const prompts = this.promptsOf(this.lanes.indexOf(id)).filter(({ isTimeout }) => !isTimeout);
    return this.scenario.faults
      .flatMap((fault) =>
        fault.kind === 'trigger' && fault.process === id && (fault.nth ?? 1) === 1 ? [fault.timer] : [],
      )
      .filter((timer) => promptNamed(prompts, timer) !== undefined)
      .sort();
  }

  private observationsOf({ lane }: Local, body: ObservationBody): readonly number[] {
    if (!this.isWatched(body.kind, body.kind === 'step' ? body.name : undefined)) return [];
    const observation: Observation = { ...body, process: this.idOf(lane) };
    return [this.intern(this.ids.observation, observation, this.observations, observation)];
  }

  private messageId(from: number, { to, type, payload }: { to: ProcessId; type: string; payload: unknown }): number {
    const lane = present(this.laneOf.get(to), `process ${to}`);
    return this.internMessage({ from, to: lane, event: { type, from: this.lanes[from], payload } });
  }

  private internMessage(message: Message): number {
    return this.intern(
      this.ids.message,
      [message.to, message.event, message.tag],
      this.messages,
      message,
      this.messageHashes,
    );
  }

  /** Interns a local state. Timers are sorted by name, so the order of setting different timers does not matter. */
  private localId(local: Local): number {
    const timers = local.timers.toSorted((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    const settled = this.protocol.anyOrder?.settle(local.snapshot, local.up, timers);
    if (settled?.warning !== undefined) {
      const { line, message } = settled.warning;
      this.warnings.add(line === 0 ? message : `line ${line + (this.scenario.code?.line ?? 1) - 1}: ${message}`);
    }
    const snapshot = settled?.snapshot ?? local.snapshot;
    const { lane, up, role, starts, triggers, asked, answered, queued, invoked } = local;
    const state = settled?.key ?? [snapshot.value, snapshot.context];
    const key = [state, lane, up, role, starts, timers, triggers, asked, answered, queued, invoked];
    const id = this.intern(this.ids.local, key, this.locals, { ...local, snapshot, timers }, this.localHashes);
    this.reactions[id] ??= new Map();
    return id;
  }

  /** Interns `identity` and returns a dense id, from 0 for each kind. */
  private intern<Item>(ids: Map<number, number>, identity: object, all: Item[], item: Item, hashes?: HashList): number {
    const value = this.values.idOfObject(identity);
    const existing = ids.get(value);
    if (existing !== undefined) return existing;
    ids.set(value, all.length);
    hashes?.copy(this.values.hashes, value);
    return all.push(item) - 1;
  }

  private machineOf(lane: number) {
    return machineFor(this.protocol, this.idOf(lane), lane >= this.scenario.processes.length);
  }

  private inputOf(lane: number, stable: unknown, incarnation: number): ProcessInput {
    const { scenario, protocol } = this;
    const id = this.idOf(lane);
    const { processes, clients, seed, flaws, network } = scenario;
    const options = resolveOptions(protocol, scenario, id);
    const delayBound = network.delay[1];
    const rules = changesIn(scenario, protocol, id);
    return {
      id,
      processes,
      clients,
      seed,
      options,
      optionsByProcess: optionsByProcess(protocol, scenario),
      flaws,
      rules,
      stable,
      incarnation,
      delayBound,
      reading: READING,
    };
  }
}

function withTimer(
  timers: readonly Timer[],
  { event, id, delay }: { event: ProcessEvent; id: string; delay?: number },
): readonly Timer[] {
  if (delay === undefined) return timers;
  return [...timers.filter((other) => other.id !== id), { id, name: timerName(event.type), event }];
}
