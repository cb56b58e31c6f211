/**
 * Linearizability (Herlihy and Wing 1990), checked per key because it is a local property (theorem 1). Keys take turns,
 * smallest first, so that a hard key cannot hide an obvious violation on another.
 */
import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import type { EarlierWrite, Operation } from '../model/trace/trace-event.ts';
import { findingConflict } from './conflict.ts';
import { afterEarlier, type CheckedOperation } from './history.ts';
import { KeyCheck } from './key-check.ts';
import type { State } from './register.ts';
import { operationsToCheck, partition } from './to-check.ts';
import type { Check, HistoryVerdict, Point } from './verdict.ts';

/** Steps per key in the first round. Each round doubles it. */
const FIRST_ROUND = 1_000;

export class LinearizableCheck implements Check {
  steps = 0;
  private readonly keys: readonly KeyCheck[];
  private readonly total: number;
  /** The keys of this round, and those that continue in the next. */
  private round: readonly KeyCheck[];
  private waiting: KeyCheck[] = [];
  private turn = 0;
  private stepsPerTurn = FIRST_ROUND;
  /** Steps left in the current key's turn. */
  private stepsLeft = FIRST_ROUND;

  constructor(history: readonly Operation[], initial: State = null, earlier: readonly EarlierWrite[] = []) {
    this.keys = [...partition(operationsToCheck(history))].map(
      ([key, operations]) =>
        new KeyCheck(
          afterEarlier(operations, initial === null ? earlier : [{ key, value: initial, isFinished: true }]),
        ),
    );
    this.total = this.keys.reduce((sum, { left }) => sum + left, 0);
    this.round = [...this.keys].sort((a, b) => a.operations.length - b.operations.length);
  }

  get progress(): number {
    const left = this.keys.reduce((sum, key) => sum + key.left, 0);
    return this.total === 0 ? 1 : 1 - left / this.total;
  }

  advance(steps: number): HistoryVerdict | undefined {
    const limit = this.steps + steps;
    while (this.round.length > 0) {
      const key = present(this.round[this.turn], 'key');
      const before = key.steps;
      const outcome = key.advance(Math.min(this.stepsLeft, limit - this.steps));
      const taken = key.steps - before;
      this.steps += taken;
      this.stepsLeft -= taken;
      if (outcome === 'violated') return violated(key);
      if (outcome === undefined && this.stepsLeft > 0) return undefined;
      if (outcome === undefined) this.waiting.push(key);
      this.next();
    }
    return holds(this.keys);
  }

  private next(): void {
    this.turn += 1;
    if (this.turn === this.round.length) {
      this.round = this.waiting;
      this.waiting = [];
      this.turn = 0;
      this.stepsPerTurn *= 2;
    }
    this.stepsLeft = this.stepsPerTurn;
  }
}

function violated(key: KeyCheck): HistoryVerdict {
  const { stuck, longest } = atOnce(key.refuting());
  const { operations, message } = atOnce(findingConflict(key.operations, stuck, true));
  return {
    verdict: 'violated',
    longest: [pointsOf(longest)],
    conflict: operations,
    message: `Not linearizable: ${message}`,
  };
}

function holds(keys: readonly KeyCheck[]): HistoryVerdict {
  const order = merged(keys.map((key) => pointsOf(key.order)));
  const count = keys.length === 1 ? 'one key' : `${keys.length} keys`;
  return {
    verdict: 'holds',
    order,
    message: `Linearizable: ${order.length} operation${order.length === 1 ? '' : 's'} on ${count} in one order.`,
  };
}

/** Gives each operation the earliest linearization point that the order allows. */
function pointsOf(order: readonly CheckedOperation[]): Point[] {
  let at = Number.NEGATIVE_INFINITY;
  return order
    .filter(({ index }) => index >= 0)
    .map(({ index, invoke }) => {
      at = Math.max(at, invoke);
      return { operation: index, at };
    });
}

/** Merges the orders of all keys by linearization point. */
function merged(parts: readonly (readonly Point[])[]): Point[] {
  const points: Point[] = [];
  for (const part of parts) for (const point of part) points.push(point);
  return points.sort((a, b) => a.at - b.at);
}
