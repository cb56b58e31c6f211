/**
 * Sequential consistency (Lamport 1979): a total order that explains every response and keeps each client's program
 * order, ignoring real time. It is not a local property, so all keys are searched together. Deciding it is NP-complete,
 * so the check first tries linearizability as a shortcut and then runs a bounded search.
 */
import { present } from '../base/assert.ts';
import type { Operation } from '../model/trace/trace-event.ts';
import { type Exclusion, exclusionOf } from './exclusion.ts';
import { type Forced, forcedOrder } from './forced-order.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { LinearizableCheck } from './linearizable.ts';
import { hadSaid, keyText, says } from './operation-clauses.ts';
import { effectOn, explains, type State } from './register.ts';
import { operationsToCheck } from './to-check.ts';
import type { Check, HistoryVerdict, Point } from './verdict.ts';

/** The step budget of the linearizability shortcut. */
const SHORTCUT_STEPS = 2_000_000;
/** Maximum blocked operations listed in a verdict. */
const MAX_NAMED = 3;

/** A frame of the search stack: a placed operation, and the data needed to undo it. */
interface Placed {
  readonly operation: CheckedOperation;
  readonly before: State;
  /** The candidate to try next after backtracking; −1 if the move was forced. */
  readonly resume: number;
}

export class SequentialCheck implements Check {
  private readonly shortcut: LinearizableCheck | undefined;
  private readonly operations: readonly CheckedOperation[];
  private readonly search: Interleaving;
  private isPrepared: boolean;

  constructor(history: readonly Operation[], initial: State = null) {
    const operations = operationsToCheck(history);
    this.operations = operations;
    this.search = new Interleaving(operations, initial);
    // The preprocessing assumes that registers start empty, so it is skipped otherwise.
    this.isPrepared = initial !== null;
    this.shortcut = hasSequentialClients(operations) ? new LinearizableCheck(history, initial) : undefined;
  }

  get steps(): number {
    return this.search.steps + (this.shortcut?.steps ?? 0);
  }

  get progress(): number {
    return this.search.progress;
  }

  advance(steps: number): HistoryVerdict | undefined {
    const limit = this.steps + steps;
    if (this.shortcut !== undefined && this.search.steps === 0 && this.shortcut.steps < SHORTCUT_STEPS) {
      const verdict = this.shortcut.advance(steps);
      if (verdict?.verdict === 'holds')
        return {
          ...verdict,
          message: `Sequentially consistent, and even linearizable: ${verdict.order.length} operations in one order.`,
        };
      if (verdict === undefined && this.shortcut.steps < SHORTCUT_STEPS) return undefined;
    }
    if (!this.isPrepared) {
      this.isPrepared = true;
      const forced = forcedOrder(this.operations);
      if (forced?.kind === 'contradiction') return contradiction(forced);
      if (forced?.kind === 'order') this.search.constrain(forced.before);
      const exclusion = forced === undefined ? exclusionOf(this.operations) : undefined;
      if (exclusion !== undefined) return excluded(exclusion);
    }
    return this.search.advance(Math.max(1, limit - this.steps));
  }
}

function contradiction({ other, read }: Extract<Forced, { kind: 'contradiction' }>): HistoryVerdict {
  const why =
    other === undefined
      ? 'which nothing wrote'
      : `though ${hadSaid(other)} in between, whatever the order, for each client’s own order and what others read demand it`;
  return {
    verdict: 'violated',
    longest: [],
    conflict: other === undefined ? [read.index] : [other.index, read.index],
    message: `Not sequentially consistent: ${says(read)}, ${why}.`,
  };
}

function excluded({ read, other }: Exclusion): HistoryVerdict {
  const why =
    other === undefined
      ? `which no order of the writes and appends on ${keyText(read)} gives`
      : `though ${hadSaid(other)}: no order of the operations on ${keyText(read)} explains both`;
  return {
    verdict: 'violated',
    longest: [],
    conflict: other === undefined ? [read.index] : [other.index, read.index],
    message: `Not sequentially consistent: ${says(read)}, ${why}.`,
  };
}

/** Whether no client overlaps its own operations. Only then does real-time order imply program order. */
function hasSequentialClients(operations: readonly CheckedOperation[]): boolean {
  const last = new Map<string, CheckedOperation>();
  return operations.every((operation) => {
    const before = last.get(operation.client);
    if (isKnown(operation)) last.set(operation.client, operation);
    return before === undefined || before.return <= operation.invoke;
  });
}

/** Backtracking search. Each step places some client's next operation, or one of unknown outcome. */
class Interleaving {
  steps = 0;
  /**
   * Each client's completed operations in program order. Those of unknown outcome are in `unknown`, each with the
   * number of operations before it.
   */
  private readonly queues: readonly (readonly CheckedOperation[])[];
  private readonly next: number[];
  private readonly unknown: readonly {
    readonly operation: CheckedOperation;
    readonly queue: number;
    readonly after: number;
  }[];
  private readonly used: boolean[];
  private readonly states = new Map<string, State>();
  private readonly initial: State;
  private readonly order: Placed[] = [];
  private readonly visited = new Set<string>();
  private readonly total: number;
  private left: number;
  private readonly placed = new Set<CheckedOperation>();
  /** Each operation's required predecessors. */
  private before: ReadonlyMap<CheckedOperation, readonly CheckedOperation[]> = new Map();
  private resume = 0;
  private entering = true;
  private longest: readonly Point[] = [];
  private blocked: readonly CheckedOperation[] = [];

  constructor(operations: readonly CheckedOperation[], initial: State) {
    const clients = new Map(
      [...new Set(operations.map(({ client }) => client))].map((client, queue) => [client, queue]),
    );
    const queues = Array.from(clients, (): CheckedOperation[] => []);
    this.unknown = operations.flatMap((operation) => {
      const queue = clients.get(operation.client) ?? 0;
      const own = present(queues[queue], 'queue');
      if (!isKnown(operation)) return [{ operation, queue, after: own.length }];
      own.push(operation);
      return [];
    });
    this.queues = queues;
    this.next = queues.map(() => 0);
    this.initial = initial;
    this.used = this.unknown.map(() => false);
    this.total = operations.filter(isKnown).length;
    this.left = this.total;
  }

  /** Restricts the search to orders that satisfy these constraints. */
  constrain(before: ReadonlyMap<CheckedOperation, readonly CheckedOperation[]>): void {
    this.before = before;
  }

  get progress(): number {
    return this.total === 0 ? 1 : this.longest.length / this.total;
  }

  advance(steps: number): HistoryVerdict | undefined {
    const limit = this.steps + steps;
    while (this.steps < limit) {
      if (this.left === 0) return this.holds();
      this.steps += 1;
      if (!this.move()) return this.violated();
    }
    return undefined;
  }

  /** Returns false when the search is exhausted. */
  private move(): boolean {
    const candidates = this.candidates();
    if (this.entering) {
      this.entering = false;
      const forced = candidates.find((operation) => this.changesNothing(operation));
      if (forced !== undefined) return this.place(forced, -1);
      if (this.isVisited()) return this.backtrack(candidates);
    }
    for (let at = this.resume; at < candidates.length; at += 1) {
      const operation = present(candidates[at], 'candidate');
      if (this.fits(operation)) return this.place(operation, at + 1);
    }
    return this.backtrack(candidates);
  }

  /** In order of invocation, which is usually close to a valid order. */
  private candidates(): CheckedOperation[] {
    const unknown = this.unknown.flatMap(({ operation, queue, after }, index) =>
      this.used[index] || (this.next[queue] ?? 0) < after ? [] : [operation],
    );
    const enabled = [...this.heads(), ...unknown];
    return enabled.filter(
      (operation) => this.before.get(operation)?.every((other) => this.placed.has(other)) !== false,
    );
  }

  private heads(): CheckedOperation[] {
    return this.queues
      .flatMap((queue, index) => queue[this.next[index] ?? 0] ?? [])
      .sort((a, b) => a.invoke - b.invoke || a.index - b.index);
  }

  private changesNothing(operation: CheckedOperation): boolean {
    if (operation.op === 'write' || !isKnown(operation)) return false;
    const state = this.stateOf(operation);
    return explains(state, operation, operation.result) && effectOn(state, operation) === state;
  }

  private fits(operation: CheckedOperation): boolean {
    const state = this.stateOf(operation);
    return isKnown(operation) ? explains(state, operation, operation.result) : effectOn(state, operation) !== state;
  }

  private place(operation: CheckedOperation, resume: number): true {
    const before = this.stateOf(operation);
    this.order.push({ operation, before, resume });
    this.count(operation, 1);
    this.states.set(operation.key, effectOn(before, operation));
    this.resume = 0;
    this.entering = true;
    return true;
  }

  private backtrack(candidates: readonly CheckedOperation[]): boolean {
    if (this.order.length > this.longest.length || this.blocked.length === 0) {
      this.longest = this.points();
      this.blocked = candidates.some(isKnown) ? candidates.filter(isKnown) : this.heads();
    }
    for (let last = this.order.pop(); last !== undefined; last = this.order.pop()) {
      this.count(last.operation, -1);
      this.states.set(last.operation.key, last.before);
      if (last.resume < 0) continue;
      this.resume = last.resume;
      return true;
    }
    return false;
  }

  private count(operation: CheckedOperation, by: 1 | -1): void {
    if (by === 1) this.placed.add(operation);
    else this.placed.delete(operation);
    if (!isKnown(operation)) {
      this.used[this.unknown.findIndex((other) => other.operation === operation)] = by === 1;
      return;
    }
    const queue = this.queues.findIndex((operations) => operations[0]?.client === operation.client);
    this.next[queue] = (this.next[queue] ?? 0) + by;
    this.left -= by;
  }

  private isVisited(): boolean {
    const used = this.used.flatMap((taken, index) => (taken ? [index] : []));
    const states = [...this.states].filter(([, state]) => state !== this.initial).sort(([a], [b]) => (a < b ? -1 : 1));
    const key = JSON.stringify([this.next, used, states]);
    if (this.visited.has(key)) return true;
    this.visited.add(key);
    return false;
  }

  private stateOf({ key }: CheckedOperation): State {
    return this.states.get(key) ?? this.initial;
  }

  private points(): Point[] {
    return this.order.map(({ operation }, position) => ({ operation: operation.index, at: position }));
  }

  private holds(): HistoryVerdict {
    const order = this.points();
    return {
      verdict: 'holds',
      order,
      message: `Sequentially consistent, but in an order that real time does not allow: ${order.length} operations.`,
    };
  }

  private violated(): HistoryVerdict {
    const { longest, blocked, total } = this;
    const last = present(blocked.at(-1), 'blocked operation');
    const named = blocked.slice(0, MAX_NAMED).map(says).join('; ');
    const rest = blocked.length > MAX_NAMED ? `; and ${blocked.length - MAX_NAMED} more` : '';
    return {
      verdict: 'violated',
      longest: [longest],
      conflict: blocked.length > 1 ? [present(blocked[0], 'blocked operation').index, last.index] : [last.index],
      message: `Not sequentially consistent: no order of all operations keeps each client’s own and explains every answer. The longest places ${longest.length} of ${total}; then none of these can follow: ${named}${rest}.`,
    };
  }
}
