/** Linearizability of one key: by what values tell where they tell enough, by a search where not. */
import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import type { Pieces } from '../base/pieces.ts';
import { firstRefuted, prolonged, type Refuted } from './first-refuted.ts';
import type { CheckedOperation } from './history.ts';
import { Linearization, type Outcome } from './linearize.ts';
import { valuesSeen } from './sights.ts';
import { orderingByZones } from './zones.ts';

/** For the picture of a violation every order is tried, within so many steps, where operations or steps were few. */
const [FEW, STEPS_TO_SHOW] = [100, 5_000];

export class KeyCheck {
  readonly operations: readonly CheckedOperation[];
  outcome: Outcome | undefined;
  /** An order that explains every answer; only where it holds. */
  order: readonly CheckedOperation[] = [];
  /** Steps until zones are asked: one per operation, for each is looked at. */
  private toZones: number;
  private search: Linearization | undefined;

  /** `operations` in order of invocation. */
  constructor(operations: readonly CheckedOperation[]) {
    this.operations = operations;
    this.toZones = operations.length;
  }

  get steps(): number {
    return this.operations.length - this.toZones + (this.search?.steps ?? 0);
  }

  /** Known operations still without a place. */
  get left(): number {
    if (this.outcome !== undefined) return 0;
    return this.search?.left ?? this.operations.length;
  }

  /** Takes at most `steps` steps more; undefined: not decided yet. */
  advance(steps: number): Outcome | undefined {
    if (this.outcome !== undefined) return this.outcome;
    const first = Math.min(steps, this.toZones);
    this.toZones -= first;
    if (this.toZones > 0) return undefined;
    if (this.search === undefined) atOnce(this.askZones());
    if (this.search !== undefined) this.goOn(this.search, steps - first);
    return this.outcome;
  }

  /** The same in pieces, for a check that has not begun. */
  *advancing(steps: number): Pieces<Outcome | undefined> {
    if (steps < this.toZones) return undefined;
    let left = steps - this.toZones;
    this.toZones = 0;
    yield* this.askZones();
    for (; left > 0 && this.outcome === undefined; left -= 1) {
      // A step may look at every operation, or compare long values.
      yield;
      this.advance(1);
    }
    return this.outcome;
  }

  /** Only where it is violated: the answer that nothing explains, and the longest order without it. */
  *refuting(): Pieces<Refuted> {
    const isCheap = this.operations.length <= FEW || (this.search !== undefined && this.search.steps < STEPS_TO_SHOW);
    const shown = isCheap ? new Linearization(this.operations, { looksAhead: false }) : undefined;
    const search = shown?.advance(STEPS_TO_SHOW) === 'violated' ? shown : this.search;
    if (search === undefined) return yield* firstRefuted(this.operations);
    const { stuck, longest } = search;
    const order = longest.map((place) => this.operation(place));
    return { stuck, longest: prolonged(order, this.operations, this.operation(stuck)) };
  }

  private *askZones(): Pieces {
    const verdict = yield* orderingByZones(this.operations);
    if (verdict.kind === 'unclear')
      this.search = new Linearization(this.operations, { values: yield* valuesSeen(this.operations) });
    else this.outcome = verdict.kind;
    if (verdict.kind === 'holds') this.order = verdict.order;
  }

  private goOn(search: Linearization, steps: number): void {
    this.outcome = search.advance(steps);
    if (this.outcome === 'holds') this.order = search.witness.map((place) => this.operation(place));
  }

  private operation(place: number): CheckedOperation {
    return present(this.operations[place], 'operation');
  }
}
