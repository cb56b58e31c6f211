/**
 * What processes do, as a table: in this state, this event leads to that state, these messages and these steps. Each
 * entry is computed once, by the very charts that run elsewhere; states and messages are integers.
 */
import { present } from '../base/assert.ts';
import { type Effect, type ProcessEvent, start, transition } from '../sim/actor.ts';
import { NotVerifiable } from '../sim/any-order.ts';
import type { ProcessEffect } from '../sim/carry-out.ts';
import {
  machineFor,
  type ProcessInput,
  type ProtocolDefinition,
  promptsOf,
  type RoleDetail,
  type Snapshot,
} from '../sim/protocol.ts';
import { Requests } from '../sim/requests.ts';
import { resolveOptions } from '../sim/resolve-options.ts';
import type { Json, ProcessId, Scenario } from '../sim/scenario.ts';
import { timerName } from '../sim/timers.ts';
import type { Operation } from '../sim/trace-event.ts';
import { nextChoices, type Pick } from './choices.ts';
import { Marks } from './hash.ts';
import { Interner } from './intern.ts';
import type { Renaming } from './rename.ts';

/** Clocks stand still. */
const READING = { wall: 0, monotonic: 0 };
/** Operations of a workload that are looked at: one that comes again and again never ends. */
const MOST_OPERATIONS = 1_000;
/** Ways in which one handler can go, by what it picks. */
const MOST_WAYS = 1_000;
/** The id of a timer that is a prompt: it is there as long as its process is up, however often it runs out. */
const PROMPT = 'prompt';

export interface Timer {
  readonly id: string;
  readonly name: string;
  readonly event: ProcessEvent;
}

/** All that matters of one process for what it does next, and for what claims read of it. */
export interface Local {
  readonly lane: number;
  readonly up: boolean;
  readonly snapshot: Snapshot;
  readonly role: RoleDetail | undefined;
  /** How often it has started: the incarnation of its next start. */
  readonly starts: number;
  readonly timers: readonly Timer[];
  /** Of a client: operations that it was asked for, began and has an answer to. */
  readonly asked: number;
  readonly invoked: number;
  readonly answered: number;
  /** How many it will be asked for. */
  readonly operations: number;
}

export interface Message {
  readonly from: number;
  readonly to: number;
  readonly event: ProcessEvent;
}

type Said =
  | { readonly kind: 'step'; readonly name: string; readonly detail: Readonly<Record<string, Json>> }
  | { readonly kind: 'timer'; readonly timer: string }
  | { readonly kind: 'crash' | 'restart' }
  | { readonly kind: 'invoke'; readonly operation: number }
  | { readonly kind: 'respond'; readonly operation: number; readonly answer: Answer }
  | { readonly kind: 'send'; readonly type: string; readonly to: ProcessId; readonly payload: Json }
  | { readonly kind: 'receive'; readonly type: string; readonly from: ProcessId; readonly payload: Json };
type Answer = { readonly [Key in 'result' | 'status']: Operation[Key] };

/** Something that claims are shown: an event without its time. */
export type Happening = Said & { readonly process: ProcessId };

/** What an event brings about: the process's next state, messages in the order of sending, and what claims see. */
export interface Reaction {
  readonly next: number;
  readonly sent: readonly number[];
  readonly happenings: readonly number[];
  /** What code has picked by chance, in order. */
  readonly picks?: readonly Pick[];
  /** All ways in which it can go where code picks; this one is the first. */
  readonly ways?: readonly Reaction[];
}

/** What can be done to a process. */
export type LocalEvent =
  /** `rest`: all that it had from itself has arrived. */
  | { readonly kind: 'start' | 'crash' | 'ask' | 'rest' }
  | { readonly kind: 'message'; readonly message: number }
  | { readonly kind: 'timer'; readonly index: number };

export class Processes {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly lanes: readonly ProcessId[];
  readonly locals: Local[] = [];
  readonly messages: Message[] = [];
  readonly happenings: Happening[] = [];
  /** Fingerprints, by number. */
  readonly localMarks = new Marks();
  readonly messageMarks = new Marks();
  /** By client: its operations in order, as indices into the workload's. */
  readonly operationsOf: ReadonlyMap<ProcessId, readonly number[]>;
  readonly requests: Requests;
  /** By local state: the indices of its timers that can be let run out. */
  readonly due: (readonly number[])[] = [];
  private readonly values = new Interner();
  private readonly numbers = new Map<string, number>();
  private readonly reactions: Map<number, Reaction>[] = [];
  private readonly isWatched: (kind: string, step?: string) => boolean;
  private readonly triggerable: ReadonlySet<string>;
  private readonly laneOf: ReadonlyMap<ProcessId, number>;

  constructor(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    isWatched: (kind: string, step?: string) => boolean,
    operations = MOST_OPERATIONS,
  ) {
    this.scenario = scenario;
    this.protocol = protocol;
    this.isWatched = isWatched;
    this.lanes = [...scenario.processes, ...scenario.clients];
    this.laneOf = new Map(this.lanes.map((id, lane) => [id, lane]));
    this.triggerable = new Set(protocol.timers.map(({ name }) => name));
    this.requests = new Requests(scenario);
    const byClient = new Map<ProcessId, number[]>(scenario.clients.map((client) => [client, []]));
    for (let index = 0; index < Math.min(operations, MOST_OPERATIONS); index += 1)
      byClient.get(this.requests.get(index)?.client ?? '')?.push(index);
    this.operationsOf = byClient;
  }

  /** A process that has not started yet. */
  unborn(lane: number): number {
    const id = present(this.lanes[lane], 'process');
    const initial = this.scenario.initial[id];
    const stored = initial === undefined ? undefined : this.protocol.parseInitial(initial, id);
    const stable = stored?.ok === true ? stored.value : undefined;
    const [snapshot] = start(this.machineOf(lane), this.inputOf(lane, stable, 0));
    const operations = this.operationsOf.get(id)?.length ?? 0;
    const none = { role: undefined, starts: 0, timers: [], asked: 0, invoked: 0, answered: 0, operations };
    return this.localId({ lane, up: false, snapshot, ...none });
  }

  react(local: number, event: LocalEvent): Reaction {
    const table = present(this.reactions[local], 'process state');
    const key = keyOf(event);
    const known = table.get(key);
    if (known !== undefined) return known;
    const reaction = this.everyWay(present(this.locals[local], 'process state'), event);
    table.set(key, reaction);
    return reaction;
  }

  renamedLocal(local: number, renaming: Renaming, lanes: readonly number[]): number {
    const { lane, snapshot, role, timers, ...rest } = present(this.locals[local], 'process state');
    const context = renaming.of(snapshot.context);
    return this.localId({
      ...rest,
      lane: lanes[lane] ?? lane,
      snapshot: { ...snapshot, context } as Snapshot,
      role: renaming.of(role),
      timers: renaming.of(timers),
    });
  }

  renamedMessage(message: number, renaming: Renaming, lanes: readonly number[]): number {
    const { from, to, event } = present(this.messages[message], 'message');
    return this.keepMessage(lanes[from] ?? from, lanes[to] ?? to, renaming.of(event));
  }

  private everyWay(local: Local, event: LocalEvent): Reaction {
    const code = this.protocol.anyOrder;
    if (code === undefined) return this.compute(local, event);
    const ways: Reaction[] = [];
    for (let choices: readonly number[] | undefined = []; choices !== undefined; ) {
      const [way, counts] = code.picking(choices, () => this.compute(local, event));
      const taken: readonly number[] = choices;
      const picks = counts.map((count, index) => ({ count, place: taken[index] ?? 0 }));
      ways.push(picks.length === 0 ? way : { ...way, picks });
      if (ways.length > MOST_WAYS)
        throw new NotVerifiable(`${this.lanes[local.lane]} picks in more than ${MOST_WAYS} ways at once`);
      choices = nextChoices(picks);
    }
    const [first] = ways;
    return ways.length === 1 ? present(first, 'way') : { ...present(first, 'way'), ways };
  }

  private compute(local: Local, event: LocalEvent): Reaction {
    switch (event.kind) {
      case 'rest': {
        const context = { ...local.snapshot.context, fromItself: 0 };
        return this.reaction({ ...local, snapshot: { ...local.snapshot, context } as Snapshot }, [], []);
      }
      case 'start':
        return this.restart(local);
      case 'crash': {
        const crashed = { ...local, up: false, timers: [], role: undefined };
        return this.reaction(crashed, [], this.happened(local, { kind: 'crash' }));
      }
      case 'ask': {
        const index = this.operationsOf.get(this.lanes[local.lane] ?? '')?.[local.asked];
        const { at: _, client: __, ...operation } = present(this.requests.get(index ?? -1), 'operation');
        return this.dispatch({ ...local, asked: local.asked + 1 }, { type: 'ask', operation }, []);
      }
      case 'message': {
        const { event: received, from } = present(this.messages[event.message], 'message');
        const { type, payload } = received as ProcessEvent & { readonly payload: Json }; // what `messageId` keeps
        const sender = this.lanes[from] ?? '';
        return this.dispatch(local, received, this.happened(local, { kind: 'receive', type, from: sender, payload }));
      }
      case 'timer': {
        const timer = present(local.timers[event.index], 'timer');
        const timers = local.timers.filter((other) => other !== timer || other.id === PROMPT);
        return this.dispatch(
          { ...local, timers },
          timer.event,
          this.happened(local, { kind: 'timer', timer: timer.name }),
        );
      }
    }
  }

  /** At first from what the scenario says, later from what stable storage holds. */
  private restart(local: Local): Reaction {
    const { lane, starts: incarnation } = local;
    const id = this.lanes[lane] ?? '';
    const initial = this.scenario.initial[id];
    const stored = initial === undefined ? undefined : this.protocol.parseInitial(initial, id);
    const written = stored?.ok === true ? stored.value : undefined;
    const stable = incarnation === 0 ? written : this.protocol.stable(local.snapshot);
    const [snapshot, effects] = start(this.machineOf(lane), this.inputOf(lane, stable, incarnation));
    const timers = promptsOf(this.protocol, id, this.scenario.processes)
      .filter(({ isTimeout }) => isTimeout)
      .map(({ name, event }) => ({ id: PROMPT, name, event }));
    const begun: Local = { ...local, up: true, snapshot, timers, role: undefined, starts: incarnation + 1 };
    return this.adopt(begun, effects, incarnation === 0 ? [] : this.happened(local, { kind: 'restart' }));
  }

  private dispatch(local: Local, event: ProcessEvent, before: readonly number[]): Reaction {
    const told = this.protocol.readsClock === true ? { ...event, reading: READING } : event;
    const [snapshot, effects] = transition(this.machineOf(local.lane), local.snapshot, told);
    return this.adopt(snapshot === local.snapshot ? local : { ...local, snapshot }, effects, before);
  }

  /** The same order as in the kernel: a change of role comes before what the process does in its new role. */
  private adopt(local: Local, effects: readonly Effect[], before: readonly number[]): Reaction {
    const happenings = [...before];
    const sent: number[] = [];
    const role = this.protocol.roleOf?.(local.snapshot, local.role);
    let { timers, invoked, answered } = local;
    if (role !== undefined && role !== local.role)
      happenings.push(...this.happened(local, { kind: 'step', name: 'role', detail: role }));
    for (const effect of effects as readonly ProcessEffect[]) {
      switch (effect.type) {
        case 'send':
          sent.push(this.messageId(local.lane, effect.params));
          happenings.push(...this.happened(local, { kind: 'send', ...effect.params }));
          break;
        case 'step':
          happenings.push(...this.happened(local, { kind: 'step', ...effect.params }));
          break;
        case 'invoke':
          happenings.push(...this.happened(local, { kind: 'invoke', operation: this.operation(local, invoked) }));
          invoked += 1;
          break;
        case 'respond': {
          const { number = invoked, ...answer } = effect.params;
          const operation = this.operation(local, number - 1);
          happenings.push(...this.happened(local, { kind: 'respond', operation, answer }));
          answered += 1;
          break;
        }
        case 'xstate.raise':
          timers = withTimer(timers, effect.params);
          break;
        case 'xstate.cancel':
          timers = timers.filter(({ id }) => id !== effect.params.sendId);
          break;
        default: // clocks stand still, and notes are for people
      }
    }
    const next: Local = { ...local, role: role ?? local.role, timers, invoked, answered };
    return this.reaction(next, sent, happenings);
  }

  private reaction(next: Local, sent: readonly number[], happenings: readonly number[]): Reaction {
    return { next: this.localId(next), sent, happenings };
  }

  private operation({ lane }: Local, place: number): number {
    return present(this.operationsOf.get(this.lanes[lane] ?? '')?.[place], 'operation that was asked for');
  }

  private happened({ lane }: Local, said: Said): readonly number[] {
    if (!this.isWatched(said.kind, said.kind === 'step' ? said.name : undefined)) return [];
    const happening: Happening = { ...said, process: this.lanes[lane] ?? '' };
    return [this.numberOf('happening', happening, this.happenings, happening)];
  }

  private messageId(from: number, { to, type, payload }: { to: ProcessId; type: string; payload: unknown }): number {
    const lane = present(this.laneOf.get(to), `process ${to}`);
    return this.keepMessage(from, lane, { type, from: this.lanes[from], payload });
  }

  private keepMessage(from: number, to: number, event: ProcessEvent): number {
    return this.numberOf('message', [to, event], this.messages, { from, to, event }, this.messageMarks);
  }

  /** Timers that were set in another order are the same timers, unless they share a name: `trigger` takes the oldest. */
  private localId(local: Local): number {
    const timers = [...local.timers].sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    const { snapshot: whole, ...rest } = local;
    const settled = this.protocol.anyOrder?.settle(whole, local.up, timers);
    const snapshot = settled?.snapshot ?? whole;
    const essence = settled?.essence ?? [snapshot.value, snapshot.context];
    const count = this.locals.length;
    const kept = { ...rest, snapshot, timers };
    const id = this.numberOf('local', [essence, { ...rest, timers }], this.locals, kept, this.localMarks);
    if (id === count) {
      this.reactions.push(new Map());
      const isFirst = ({ name }: Timer, index: number) => timers.findIndex((other) => other.name === name) === index;
      const canRunOut = (timer: Timer) => timer.id === PROMPT || this.triggerable.has(timer.name);
      this.due.push(timers.flatMap((timer, index) => (isFirst(timer, index) && canRunOut(timer) ? [index] : [])));
    }
    return id;
  }

  /** Dense numbers of one kind, from 0. */
  private numberOf<Item>(kind: string, what: unknown, all: Item[], item: Item, marks?: Marks): number {
    const value = this.values.idOf(what);
    const key = `${kind}${value}`;
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, all.length);
    marks?.copy(this.values.marks, value);
    return all.push(item) - 1;
  }

  private machineOf(lane: number) {
    return machineFor(this.protocol, this.lanes[lane] ?? '', lane >= this.scenario.processes.length);
  }

  private inputOf(lane: number, stable: unknown, incarnation: number): ProcessInput {
    const { scenario, protocol } = this;
    const id = this.lanes[lane] ?? '';
    const { processes, clients, seed, flaws, network } = scenario;
    const options = resolveOptions(protocol, scenario, id);
    const delayBound = network.delay[1];
    return { id, processes, clients, seed, options, flaws, stable, incarnation, delayBound, reading: READING };
  }
}

function withTimer(
  timers: readonly Timer[],
  { event, id, delay }: { event: ProcessEvent; id: string; delay?: number },
): readonly Timer[] {
  if (delay === undefined) return timers;
  return [...timers.filter((other) => other.id !== id), { id, name: timerName(event.type), event }];
}

function keyOf(event: LocalEvent): number {
  switch (event.kind) {
    case 'rest':
      return -1;
    case 'start':
      return 0;
    case 'crash':
      return 1;
    case 'ask':
      return 2;
    case 'message':
      return 3 + 2 * event.message;
    case 'timer':
      return 4 + 2 * event.index;
  }
}
