/** The global state as one row of integers, and the transition function that applies an action to it. */

import type { Fault, Scenario } from '../../core/model/scenario.ts';
import { asWritten, withPlainWork } from '../../core/sim/as-written.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { type Action, actionsIn, type Budget, isQuiescent, type MessageAction, type State, USED } from './actions.ts';
import { nextChoices, type Pick } from './choices.ts';
import { Claims, STEP_END, type Violation } from './claims.ts';
import { Flights } from './flights.ts';
import { mixHigh, mixLow } from './hash.ts';
import { Processes } from './processes.ts';
import { EVERYTHING, footprintOf } from './sleep.ts';
import type { Local, LocalEvent, LocalReaction, Message } from './tables.ts';

export interface Step {
  /** False if the action had no effect. */
  readonly changed: boolean;
  /** Ids of the messages sent, in order. Messages to oneself are included, but have already been delivered. */
  readonly sent: readonly number[];
  readonly violation: Violation | undefined;
}

/** A fault at time 0, which takes effect before processes start. */
export type OpeningFault = Extract<Fault, { readonly kind: 'crash' | 'pause' | 'trigger' }>;

const KINDS: readonly Action['kind'][] = [
  'deliver',
  'lose',
  'miss',
  'timeout',
  'trigger',
  'ask',
  'skip',
  'crash',
  'restart',
];

/** Maximum length of a state row. It allows far more messages in flight than a search can handle. */
const MAX_ROW_LENGTH = 1 << 14;
const NOTHING: readonly number[] = [];

export class System implements State {
  readonly processes: Processes;
  readonly claims: Claims;
  readonly budget: Budget;
  readonly mayCrash: readonly boolean[];
  readonly inOrder: boolean;
  readonly isReliable: boolean;
  readonly isUnreduced: boolean;
  readonly seesMessages: boolean;
  readonly countsMessages: boolean;
  /**
   * The nondeterministic choices made by the last action. Lane −1 is the choice whether to apply the opening faults.
   */
  readonly picked: (Pick & { readonly lane: number; readonly incarnation: number })[] = [];
  /** The opening faults that the last `begin` applied. */
  openingFaults: OpeningFault[] = [];
  /** The current state: local state ids by lane, memory ids by claim, budget counters, then message ids. */
  readonly row = new Int32Array(MAX_ROW_LENGTH);
  /** The length of the row without its messages. */
  readonly width: number;
  /** Views into `row`. */
  readonly locals: Int32Array;
  readonly memories: Int32Array;
  readonly used: Int32Array;
  readonly flights: Flights;
  /** The result of the last `fingerprint` call. */
  low = 0;
  high = 0;
  private choices: readonly number[] = NOTHING;
  /** Scratch state of the current action: messages sent, messages to oneself, and whether anything changed. */
  private sent = NOTHING;
  private readonly selfMessages: number[] = [];
  private changed = false;

  constructor(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    claim: string | undefined,
    budget: Budget,
    isUnreduced = false,
  ) {
    this.isUnreduced = isUnreduced;
    const claims = new Claims(scenario, protocol, claim, budget.atEnd === true);
    this.claims = claims;
    this.processes = new Processes(
      withPlainWork(scenario),
      protocol,
      (kind, step) => claims.isWatched(kind, step),
      budget.operations,
    );
    const { lanes } = this.processes;
    this.isReliable = scenario.network.transport !== 'datagram';
    this.budget = this.isReliable ? { ...budget, duplicates: 0, losses: 0 } : budget;
    this.inOrder = scenario.network.fifo || this.isReliable;
    this.seesMessages = claims.seesMessages;
    this.countsMessages = this.seesMessages || claims.checksAtEnd || isUnreduced;
    // Client crashes multiply the states, so a client crashes only if the scenario has a crash line for it.
    const crashing = asWritten(scenario).faults.flatMap((fault) => (fault.kind === 'crash' ? [fault.process] : []));
    this.mayCrash = lanes.map((id) => scenario.processes.includes(id) || crashing.includes(id));
    const used = lanes.length + claims.monitors.length;
    this.width = used + Object.keys(USED).length;
    this.locals = this.row.subarray(0, lanes.length);
    this.memories = this.row.subarray(lanes.length, used);
    this.used = this.row.subarray(used, this.width);
    const order = this.seesMessages ? 'sent' : this.inOrder ? 'links' : 'set';
    this.flights = new Flights(this.row, this.width, this.processes, order);
  }

  get size(): number {
    return this.flights.end;
  }

  /**
   * Builds an initial state. As in the kernel, claims are checked after all processes have started and before any
   * receives a message from itself.
   */
  begin(choices: readonly number[] = NOTHING): Step {
    const { processes, locals, claims } = this;
    this.reset(choices);
    this.flights.end = this.width;
    this.used.fill(0);
    this.memories.set(claims.start());
    for (const lane of locals.keys()) locals[lane] = processes.unstarted(lane);
    const observations = this.applyOpeningFaults();
    const paused = this.openingFaults.flatMap(({ kind, process }) => (kind === 'pause' ? [process] : []));
    for (const [lane, id] of processes.lanes.entries()) {
      const { up, starts } = this.localAt(lane);
      if (up && starts === 0 && !paused.includes(id))
        observations.push(...this.apply(lane, { kind: 'start' }).observations);
    }
    if (claims.hasGoal) observations.push(STEP_END);
    this.changed = true;
    claims.recordInapplicable(processes, locals);
    return this.finish(
      claims.judgeInitial(this, this.memories) ?? this.observe(observations) ?? claims.judge(this, this.memories),
    );
  }

  /** The next sequence of choices to try for the last action, or undefined if all were tried. */
  nextAlternative(): readonly number[] | undefined {
    return this.picked.length === 0 ? undefined : nextChoices(this.picked);
  }

  /** Loads a state that was saved from `row`. */
  load(row: Int32Array): void {
    this.row.set(row);
    this.flights.end = row.length;
  }

  actions(): Action[] {
    return actionsIn(this);
  }

  /** Applies one of `actions()`. */
  act(action: Action, choices = action.choices ?? NOTHING): Step {
    this.reset(choices);
    return this.finish(this.carryOut(action));
  }

  /** Writes a state's fingerprint to `low` and `high`. It runs once per transition, so it returns no object. */
  fingerprint(row: Int32Array = this.row, size = this.size): void {
    const { processes, claims, width } = this;
    const { localHashes, messageHashes } = processes;
    const lanes = this.locals.length;
    const budgets = width - this.used.length;
    let [low, high] = [size, size];
    for (let index = 0; index < size; index += 1) {
      const value = row[index] as number;
      const hashes = index < lanes ? localHashes : index < budgets ? claims.hashes[index - lanes] : messageHashes;
      const isCount = index >= budgets && index < width;
      low = mixLow(low, isCount ? value : (hashes?.low[value] as number));
      high = mixHigh(high, isCount ? value : (hashes?.high[value] as number));
    }
    this.low = (low ^ (low >>> 15)) | 0;
    this.high = (high ^ (high >>> 15)) | 0;
  }

  /** A 64-bit key for the action that is the same in every worker. */
  actionKey(action: Action): readonly [low: number, high: number] {
    const kind = KINDS.indexOf(action.kind);
    if ('lane' in action) return [(action.lane << 16) | (('index' in action ? action.index : 0) << 4) | kind, ~0];
    const { low, high } = this.processes.messageHashes;
    const variant = (action.earlier << 5) | (Number(action.keepsCopy) << 4) | kind;
    return [(low[action.message] as number) ^ variant, high[action.message] as number];
  }

  /** The footprint of the last action, for sleep sets (`sleep.ts`). */
  footprint(action: Action): number {
    const lane = 'lane' in action ? action.lane : (this.processes.messages[action.message] as Message).to;
    return footprintOf(lane, this.claims.calledClaims, this.claims.readProcesses);
  }

  localAt(lane: number): Local {
    return this.processes.locals[this.locals[lane] as number] as Local;
  }

  private reset(choices: readonly number[]): void {
    this.claims.resetFootprint();
    this.choices = choices;
    if (this.picked.length > 0) this.picked.length = 0;
    if (this.selfMessages.length > 0) this.selfMessages.length = 0;
    this.sent = NOTHING;
    this.changed = false;
  }

  /**
   * A scenario's faults at time 0 take effect before processes start. The search tries starting with and without them.
   */
  private applyOpeningFaults(): number[] {
    const { lanes, scenario } = this.processes;
    const faults = scenario.faults.filter((fault) => isOpening(fault));
    const observations: number[] = [];
    this.openingFaults = [];
    if (faults.length === 0) return observations;
    const place = this.choices[0] ?? 0;
    this.picked.push({ place, count: 2, lane: -1, incarnation: 0 });
    for (const fault of place === 0 ? [] : faults) {
      const lane = lanes.indexOf(fault.process);
      const isPaused = this.openingFaults.some(({ kind, process }) => kind === 'pause' && process === fault.process);
      const fires = fault.kind === 'trigger' && this.mayFire(lane, fault);
      const spent = fault.kind === 'crash' ? 'crashes' : fires ? 'timeouts' : undefined;
      const isOverBudget = spent !== undefined && (this.used[USED[spent]] as number) >= this.budget[spent];
      if (isOverBudget || !this.localAt(lane).up || (isPaused && fault.kind !== 'crash')) continue;
      this.openingFaults.push(fault);
      if (fault.kind === 'crash') observations.push(...this.crash(lane).observations);
      if (fault.kind !== 'trigger') continue;
      if (this.localAt(lane).starts === 0) observations.push(...this.apply(lane, { kind: 'start' }).observations);
      const event = timerEventOf(this.localAt(lane), fault);
      if (event === undefined) continue;
      this.spend('timeouts');
      observations.push(...this.apply(lane, event).observations);
    }
    return observations;
  }

  /** A trigger that finds no timer costs no timeout, but still makes its process start before the others. */
  private mayFire(lane: number, fault: Extract<Fault, { kind: 'trigger' }>): boolean {
    const { processes, locals } = this;
    const { up, starts } = this.localAt(lane);
    if (!up || starts > 0) return true;
    const start = processes.react(locals[lane] as number, { kind: 'start' });
    return (start.alternatives ?? [start]).some(({ next }) => timerEventOf(processes.locals[next] as Local, fault));
  }

  private carryOut(action: Action): Violation | undefined {
    switch (action.kind) {
      case 'deliver':
        return this.deliver(action);
      case 'lose':
      case 'miss':
        if (action.kind === 'lose') this.spend('losses');
        this.removeMessage(action);
        return this.seesMessages ? this.claims.judge(this, this.memories) : undefined;
      case 'timeout':
      case 'trigger':
        this.spend('timeouts');
        return this.handle(action.lane, { kind: action.kind === 'timeout' ? 'timer' : 'trigger', index: action.index });
      case 'crash':
        return this.checkClaims(this.locals[action.lane] as number, this.crash(action.lane));
      case 'restart':
        return this.handle(action.lane, { kind: 'start' });
      case 'ask':
      case 'skip':
        return this.handle(action.lane, { kind: action.kind });
    }
  }

  private deliver(action: MessageAction): Violation | undefined {
    const { message } = action;
    const { to } = this.processes.messages[message] as Message;
    if (this.inOrder || this.countsMessages) {
      this.removeMessage(action);
      return this.handle(to, { kind: 'message', message });
    }
    const violation = this.handle(to, { kind: 'message', message });
    // A message that changes nothing stays in flight. This loses no behaviour, since it need never be delivered.
    if (this.changed) this.removeMessage(action);
    return violation;
  }

  private removeMessage({ message, earlier, keepsCopy }: MessageAction): void {
    const { flights } = this;
    this.changed = true;
    if (keepsCopy) this.spend('duplicates');
    if (!keepsCopy) flights.remove(flights.indexOf(message, earlier));
    else if (this.seesMessages) flights.tag(flights.indexOf(message, earlier), 'copy');
  }

  private crash(lane: number): LocalReaction {
    const { flights } = this;
    this.spend('crashes');
    const reaction = this.apply(lane, { kind: 'crash' });
    for (let index = flights.begin; this.isReliable && index < flights.end; index += 1) {
      const { from, to } = flights.at(index);
      if (from === lane && to !== lane) flights.tag(index, 'orphan');
    }
    return reaction;
  }

  private spend(resource: keyof typeof USED): void {
    this.used[USED[resource]] = (this.used[USED[resource]] as number) + 1;
  }

  /** One kernel step: a process handles an event, then claims are checked. */
  private handle(lane: number, event: LocalEvent): Violation | undefined {
    return this.checkClaims(this.locals[lane] as number, this.apply(lane, event));
  }

  private apply(lane: number, event: LocalEvent): LocalReaction {
    const { processes, locals } = this;
    const before = locals[lane] as number;
    let reaction = processes.react(before, event);
    if (reaction.picks !== undefined) {
      const { starts } = this.localAt(lane);
      reaction = this.chooseAlternative(reaction, lane, event.kind === 'start' ? starts : starts - 1);
    }
    const { next, sent, observations } = reaction;
    locals[lane] = next;
    for (const message of sent) {
      const isToSelf = (processes.messages[message] as Message).to === lane;
      if (isToSelf) this.selfMessages.push(message);
      if (!isToSelf || this.seesMessages) this.flights.insert(message);
    }
    this.sent = this.sent.length === 0 ? sent : [...this.sent, ...sent];
    this.changed ||= next !== before || sent.length + observations.length > 0;
    return reaction;
  }

  /** Selects the alternative of a nondeterministic reaction that matches `choices`. */
  private chooseAlternative(reaction: LocalReaction, lane: number, incarnation: number): LocalReaction {
    const { choices, picked } = this;
    const isWanted = ({ place }: Pick, index: number) => place === (choices[picked.length + index] ?? 0);
    const taken = reaction.alternatives?.find(({ picks }) => picks?.every(isWanted)) ?? reaction;
    for (const { place, count } of taken.picks ?? []) picked.push({ place, count, lane, incarnation });
    return taken;
  }

  private checkClaims(before: number, { next, observations }: LocalReaction): Violation | undefined {
    const { claims, processes } = this;
    const isNews =
      claims.hasGoal &&
      (observations.length > 0 || claims.viewOf(processes, before) !== claims.viewOf(processes, next));
    const violation = this.observe(isNews ? [...observations, STEP_END] : observations);
    if (violation !== undefined || !this.claims.hasCodeClaims) return violation;
    const isSame = before === next && observations.length === 0 && !this.seesMessages;
    return isSame ? undefined : this.claims.judge(this, this.memories);
  }

  private observe(observations: readonly number[]): Violation | undefined {
    for (const observation of observations) {
      const violation = this.claims.observe(this.processes, observation, this.locals, this.memories);
      if (violation !== undefined) return violation;
    }
    return undefined;
  }

  /** Completes an action: delivers messages to oneself, then checks `atEnd` claims if the state is quiescent. */
  private finish(early: Violation | undefined): Step {
    const { claims } = this;
    let violation = early ?? (this.selfMessages.length === 0 ? undefined : this.deliverToSelf());
    if (violation === undefined && claims.checksAtEnd && this.changed && isQuiescent(this))
      violation = claims.judgeEnd(this, this.memories);
    return { changed: this.changed, sent: this.sent, violation };
  }

  private deliverToSelf(): Violation | undefined {
    const { processes, claims, flights, locals, selfMessages } = this;
    // Code claims see the states between these messages, which depend on the order of all steps.
    if (claims.hasCodeClaims) claims.readProcesses = EVERYTHING;
    for (const message of selfMessages) {
      const { to } = processes.messages[message] as Message;
      if (this.seesMessages) flights.remove(flights.indexOf(message));
      const violation = this.localAt(to).up
        ? this.handle(to, { kind: 'message', message })
        : claims.judge(this, this.memories);
      if (violation !== undefined) return violation;
    }
    for (const message of processes.protocol.anyOrder === undefined ? NOTHING : selfMessages) {
      const { to } = processes.messages[message] as Message;
      locals[to] = processes.react(locals[to] as number, { kind: 'rest' }).next;
    }
    return undefined;
  }
}

export function isOpening(fault: Fault): fault is OpeningFault {
  return fault.at === 0 && (fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'trigger');
}

/** The event that a `trigger` line causes, or undefined if it is moot. */
function timerEventOf({ timers, triggers }: Local, fault: Extract<Fault, { kind: 'trigger' }>): LocalEvent | undefined {
  const { timer, nth = 1 } = fault;
  if (nth === 1 && triggers.includes(timer)) return { kind: 'trigger', index: triggers.indexOf(timer) };
  const first = timers.findIndex(({ name }) => name === timer);
  return first >= 0 && timers[first + nth - 1]?.name === timer ? { kind: 'timer', index: first + nth - 1 } : undefined;
}
