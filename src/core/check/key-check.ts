/** Checks linearizability of one key: by the zone test if the values allow it, and by search otherwise. */
import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import type { Pieces } from '../base/pieces.ts';
import { extendOrder, firstRefuted, type Refuted } from './first-refuted.ts';
import type { CheckedOperation } from './history.ts';
import { type Linearizability, Linearization } from './linearize.ts';
import { valuesSeen } from './sights.ts';
import { orderingByZones } from './zones.ts';

/** To draw a violation, a cheap history is searched again without pruning, within a step limit. */
const [FEW_OPERATIONS, WITNESS_STEPS] = [100, 5_000];

export class KeyCheck {
  readonly operations: readonly CheckedOperation[];
  outcome: Linearizability | undefined;
  /** An order that explains every response, if the outcome is `holds`. */
  order: readonly CheckedOperation[] = [];
  /** The zone test is charged one step per operation. It runs once these are paid. */
  private stepsBeforeZones: number;
  private search: Linearization | undefined;

  /** `operations` must be in order of invocation. */
  constructor(operations: readonly CheckedOperation[]) {
    this.operations = operations;
    this.stepsBeforeZones = operations.length;
  }

  get steps(): number {
    return this.operations.length - this.stepsBeforeZones + (this.search?.steps ?? 0);
  }

  /** The number of completed operations not yet placed. */
  get left(): number {
    if (this.outcome !== undefined) return 0;
    return this.search?.left ?? this.operations.length;
  }

  /** Runs up to `steps` more steps; undefined if there is no outcome yet. */
  advance(steps: number): Linearizability | undefined {
    if (this.outcome !== undefined) return this.outcome;
    const first = Math.min(steps, this.stepsBeforeZones);
    this.stepsBeforeZones -= first;
    if (this.stepsBeforeZones > 0) return undefined;
    if (this.search === undefined) atOnce(this.runZoneTest());
    if (this.search !== undefined) this.continueSearch(this.search, steps - first);
    return this.outcome;
  }

  /** Generator form of `advance`, for a check that has not started. */
  *advancing(steps: number): Pieces<Linearizability | undefined> {
    if (steps < this.stepsBeforeZones) return undefined;
    let left = steps - this.stepsBeforeZones;
    this.stepsBeforeZones = 0;
    yield* this.runZoneTest();
    for (; left > 0 && this.outcome === undefined; left -= 1) {
      // Yield at every step: one step may scan all operations or compare long values.
      yield;
      this.advance(1);
    }
    return this.outcome;
  }

  /** For a violation: the response that cannot be explained, and the longest order without it. */
  *refuting(): Pieces<Refuted> {
    const isCheap =
      this.operations.length <= FEW_OPERATIONS || (this.search !== undefined && this.search.steps < WITNESS_STEPS);
    const unpruned = isCheap ? new Linearization(this.operations, { looksAhead: false }) : undefined;
    const search = unpruned?.advance(WITNESS_STEPS) === 'violated' ? unpruned : this.search;
    if (search === undefined) return yield* firstRefuted(this.operations);
    const { stuck, longest } = search;
    const order = longest.map((index) => this.operation(index));
    return { stuck, longest: extendOrder(order, this.operations, this.operation(stuck)) };
  }

  private *runZoneTest(): Pieces {
    const verdict = yield* orderingByZones(this.operations);
    if (verdict.kind === 'unclear')
      this.search = new Linearization(this.operations, { values: yield* valuesSeen(this.operations) });
    else this.outcome = verdict.kind;
    if (verdict.kind === 'holds') this.order = verdict.order;
  }

  private continueSearch(search: Linearization, steps: number): void {
    this.outcome = search.advance(steps);
    if (this.outcome === 'holds') this.order = search.witness.map((index) => this.operation(index));
  }

  private operation(index: number): CheckedOperation {
    return present(this.operations[index], 'operation');
  }
}
