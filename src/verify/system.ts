/**
 * All processes with their messages in flight as one row of integers, and what can happen next to them. Messages are
 * a set: which of them arrives first is what is tried.
 */
import { assert } from '../base/assert.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario } from '../sim/scenario.ts';
import { nextChoices, type Pick } from './choices.ts';
import { Claims, type Violation } from './claims.ts';
import { mixHigh, mixLow } from './hash.ts';
import { type Local, type LocalEvent, type Message, Processes, type Reaction } from './processes.ts';
import { touchesOf } from './sleep.ts';

/** How much may go wrong on the way to one state. */
export interface Budget {
  readonly timeouts: number;
  readonly crashes: number;
  readonly duplicates: number;
  /** They count only where a claim reads which messages are in flight: to all others a lost message is a late one. */
  readonly losses: number;
  /** Operations of the workload that clients are asked for, at most; left out: all. */
  readonly operations?: number;
}

export type Action = (
  | { readonly kind: 'deliver' | 'duplicate' | 'lose'; readonly message: number }
  | { readonly kind: 'timeout'; readonly lane: number; readonly index: number }
  | { readonly kind: 'ask' | 'crash' | 'restart'; readonly lane: number }
) & {
  /** What code picks by chance on the way, as places in its lists; left out: the first each time. */
  readonly choices?: readonly number[];
};

const KINDS: readonly Action['kind'][] = ['deliver', 'duplicate', 'lose', 'timeout', 'ask', 'crash', 'restart'];

export interface Step {
  /** false: nothing is other than before. */
  readonly changed: boolean;
  /** Messages by number, in the order of sending; what a process sends itself has arrived already. */
  readonly sent: readonly number[];
  readonly violation: Violation | undefined;
}

/** Integers of one row, at most: far more messages than a search can cope with. */
const LONGEST_ROW = 1 << 14;

export class System {
  readonly processes: Processes;
  readonly claims: Claims;
  readonly budget: Budget;
  /** Messages of one link arrive in the order of sending. */
  readonly inOrder: boolean;
  /** Messages count one by one, even where nobody acts on them. */
  private readonly seesMessages: boolean;
  /** What code has picked since the last action began. */
  readonly picked: (Pick & { readonly lane: number; readonly incarnation: number })[] = [];
  private choices: readonly number[] = [];
  /** The row's length without its messages. */
  readonly width: number;
  /** Numbers of processes' states, by lane; of claims' memories; timeouts, crashes, duplicates and losses so far; messages. */
  readonly row = new Int32Array(LONGEST_ROW);
  size = 0;
  /** The fingerprint that was asked for last. */
  low = 0;
  high = 0;
  /** Parts of the row. */
  readonly locals: Int32Array;
  private readonly memories: Int32Array;
  private readonly used: Int32Array;

  constructor(scenario: Scenario, protocol: ProtocolDefinition, claim: string | undefined, budget: Budget) {
    this.claims = new Claims(scenario, protocol, claim);
    this.processes = new Processes(
      scenario,
      protocol,
      (kind, step) => this.claims.isWatched(kind, step),
      budget.operations,
    );
    // Other transports neither lose nor repeat a message.
    this.budget = scenario.network.transport === 'datagram' ? budget : { ...budget, duplicates: 0, losses: 0 };
    this.inOrder = scenario.network.fifo || scenario.network.transport !== 'datagram';
    const lanes = this.processes.lanes.length;
    const used = lanes + this.claims.monitors.length;
    this.seesMessages = this.claims.seesMessages;
    this.width = used + 4;
    this.locals = this.row.subarray(0, lanes);
    this.memories = this.row.subarray(lanes, used);
    this.used = this.row.subarray(used, this.width);
  }

  /** Every process starts. */
  begin(choices: readonly number[] = []): Step {
    const { processes, locals, memories } = this;
    const { lanes } = processes;
    this.choose(choices);
    this.size = this.width;
    this.used.fill(0);
    this.memories.set(this.claims.start());
    for (const lane of lanes.keys()) this.locals[lane] = this.processes.unborn(lane);
    const steps = lanes.map((_, lane) => this.react(lane, { kind: 'start' }, false));
    const early = steps.find(({ violation }) => violation !== undefined)?.violation;
    return {
      changed: true,
      sent: steps.flatMap(({ sent }) => sent),
      violation: early ?? this.claims.judge({ processes, locals, messages: this.messages }, memories),
    };
  }

  /** The next way in which what was done last can go, where code picks by chance; undefined: there is none. */
  nextWay(): readonly number[] | undefined {
    return this.picked.length === 0 ? undefined : nextChoices(this.picked);
  }

  /** Goes to a state that `row` showed before. */
  read(row: Int32Array): void {
    this.row.set(row);
    this.size = row.length;
  }

  /** Everything that can happen now, in a fixed order. */
  actions(): Action[] {
    const { budget, used, processes, row } = this;
    const actions: Action[] = [];
    const [timeouts = 0, crashes = 0, duplicates = 0, losses = 0] = used;
    for (let place = this.width; place < this.size; place += 1) {
      if (!this.canArrive(place)) continue;
      const message = row[place] as number;
      actions.push({ kind: 'deliver', message });
      if (duplicates < budget.duplicates) actions.push({ kind: 'duplicate', message });
      if (this.seesMessages && losses < budget.losses) actions.push({ kind: 'lose', message });
    }
    for (let lane = 0; lane < this.locals.length; lane += 1) {
      const id = this.locals[lane] as number;
      const { up, asked, answered, operations, timers } = processes.locals[id] as Local;
      if (!up) {
        if (processes.scenario.model.process !== 'crash-stop') actions.push({ kind: 'restart', lane });
        continue;
      }
      // A client that is asked for more while it waits begins that later: asking it later is the same.
      const isIdle = asked === answered || timers.length === 0;
      if (isIdle && asked < operations) actions.push({ kind: 'ask', lane });
      if (timeouts < budget.timeouts)
        for (const index of processes.due[id] as readonly number[]) actions.push({ kind: 'timeout', lane, index });
      if (crashes < budget.crashes && lane < processes.scenario.processes.length) actions.push({ kind: 'crash', lane });
    }
    return actions;
  }

  /** The fingerprint of a state, into `low` and `high`; a search calls this once a step. */
  fingerprint(row: Int32Array = this.row, size = this.size): void {
    const { processes, claims, width } = this;
    const { localMarks, messageMarks } = processes;
    const lanes = this.locals.length;
    const budgets = width - this.used.length;
    let [low, high] = [size, size];
    for (let place = 0; place < size; place += 1) {
      const value = row[place] as number;
      const marks = place < lanes ? localMarks : place < budgets ? claims.marks[place - lanes] : messageMarks;
      const isCount = place >= budgets && place < width;
      low = mixLow(low, isCount ? value : (marks?.low[value] as number));
      high = mixHigh(high, isCount ? value : (marks?.high[value] as number));
    }
    this.low = (low ^ (low >>> 15)) | 0;
    this.high = (high ^ (high >>> 15)) | 0;
  }

  /** A name of 64 bits for the action, in two halves. */
  nameOf(action: Action): readonly [low: number, high: number] {
    const kind = KINDS.indexOf(action.kind);
    if ('lane' in action) return [(action.lane << 16) | (('index' in action ? action.index : 0) << 3) | kind, ~0];
    const { low, high } = this.processes.messageMarks;
    return [(low[action.message] as number) ^ kind, high[action.message] as number];
  }

  /** What the last action touched: see `sleep.ts`. */
  touches(action: Action): number {
    const lane = 'lane' in action ? action.lane : (this.processes.messages[action.message] as Message).to;
    return touchesOf(lane, this.claims.shown, this.claims.read);
  }

  /** Carries out one of `actions()`. */
  act(action: Action): Step {
    const { used, claims } = this;
    claims.forget();
    if (this.picked.length + this.choices.length > 0 || action.choices !== undefined) this.choose(action.choices ?? []);
    switch (action.kind) {
      case 'lose':
        used[3] = (used[3] as number) + 1;
        return this.lose(action.message);
      case 'deliver':
      case 'duplicate':
        return this.deliver(action.message, action.kind === 'duplicate');
      case 'timeout':
        used[0] = (used[0] as number) + 1;
        return this.react(action.lane, { kind: 'timer', index: action.index });
      case 'crash':
        used[1] = (used[1] as number) + 1;
        return this.react(action.lane, { kind: 'crash' });
      case 'restart':
        return this.react(action.lane, { kind: 'start' });
      case 'ask':
        return this.react(action.lane, { kind: 'ask' });
    }
  }

  private canArrive(place: number): boolean {
    const { row, processes, width } = this;
    const { from, to } = processes.messages[row[place] as number] as Message;
    if (!(processes.locals[this.locals[to] as number] as Local).up) return false;
    if (place === width) return true;
    if (!this.inOrder) return row[place] !== row[place - 1];
    const before = processes.messages[row[place - 1] as number] as Message;
    return before.from !== from || before.to !== to;
  }

  private deliver(message: number, again: boolean): Step {
    const { to } = this.processes.messages[message] as Message;
    if (this.seesMessages) {
      // Whoever reads what is in flight does not find there what has just arrived.
      if (again) this.used[2] = (this.used[2] as number) + 1;
      else this.take(message);
      return { ...this.react(to, { kind: 'message', message }), changed: true };
    }
    const step = this.react(to, { kind: 'message', message });
    // What changes nothing may as well stay on its way: whatever can happen without it can happen with it.
    if (!this.inOrder && !step.changed) return step;
    if (again) this.used[2] = (this.used[2] as number) + 1;
    else this.take(message);
    return step.changed ? step : { ...step, changed: true };
  }

  private lose(message: number): Step {
    const { processes, locals, memories } = this;
    this.take(message);
    const violation = this.claims.judge({ processes, locals, messages: this.messages }, memories);
    return { changed: true, sent: [], violation };
  }

  private get messages(): Int32Array {
    return this.row.subarray(this.width, this.size);
  }

  private choose(choices: readonly number[]): void {
    this.choices = choices;
    this.picked.length = 0;
  }

  /** The way that was chosen of those in which code can go. */
  private wayOf(reaction: Reaction, lane: number, incarnation: number): Reaction {
    const wanted = this.choices.slice(this.picked.length);
    const way = reaction.ways?.find(({ picks }) => picks?.every(({ place }, index) => place === (wanted[index] ?? 0)));
    const taken = way ?? reaction;
    for (const pick of taken.picks ?? []) this.picked.push({ ...pick, lane, incarnation });
    return taken;
  }

  /** One event with all that the process then has from itself, which arrives before anything else happens. */
  private react(lane: number, firstEvent: LocalEvent, isJudged = true): Step {
    const { processes, locals, memories, claims } = this;
    const waiting: LocalEvent[] = [firstEvent];
    let sent: readonly number[] = [];
    let changed = false;
    let count = 0;
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const before = locals[lane] as number;
      let reaction = processes.react(before, next);
      if (reaction.picks !== undefined) {
        const { starts } = processes.locals[before] as Local;
        reaction = this.wayOf(reaction, lane, next.kind === 'start' ? starts : starts - 1);
      }
      locals[lane] = reaction.next;
      count += 1;
      for (const message of reaction.sent) {
        if ((processes.messages[message] as Message).to === lane) waiting.unshift({ kind: 'message', message });
        else this.put(message);
      }
      sent = sent.length === 0 ? reaction.sent : [...sent, ...reaction.sent];
      changed ||= reaction.next !== before || reaction.sent.length + reaction.happenings.length > 0;
      for (const happening of reaction.happenings) {
        const violation = claims.observe(processes, happening, locals, memories);
        if (violation !== undefined) return { changed: true, sent, violation };
      }
      if (isJudged && claims.haveCode) {
        const event = { before, after: reaction.next, happenings: reaction.happenings.length };
        const violation = claims.judge({ processes, locals, messages: this.messages }, memories, event);
        if (violation !== undefined) return { changed: true, sent, violation };
      }
    }
    if (count > 1 && processes.protocol.anyOrder !== undefined)
      locals[lane] = processes.react(locals[lane] as number, { kind: 'rest' }).next;
    return { changed, sent, violation: undefined };
  }

  private take(message: number): void {
    const { row } = this;
    let place = this.width;
    while (row[place] !== message) place += 1;
    row.copyWithin(place, place + 1, this.size);
    this.size -= 1;
  }

  /** Sorted, so that the same messages are the same row; by link where they arrive in order. */
  private put(message: number): void {
    const { row, width } = this;
    assert(this.size < LONGEST_ROW, 'messages fit into a row');
    let place = this.size++;
    while (place > width && this.comesBefore(message, row[place - 1] as number)) {
      row[place] = row[place - 1] as number;
      place -= 1;
    }
    row[place] = message;
  }

  /** By fingerprint, so that the order is the same in every worker. */
  comesBefore(one: number, other: number): boolean {
    if (this.inOrder) return this.linkOf(one) < this.linkOf(other);
    const { low, high } = this.processes.messageMarks;
    const [first, second] = [low[one] as number, low[other] as number];
    return first === second ? (high[one] as number) < (high[other] as number) : first < second;
  }

  private linkOf(message: number): number {
    const { from, to } = this.processes.messages[message] as Message;
    return from * this.locals.length + to;
  }
}
