/**
 * Searches for a linearization of one key's operations: Wing and Gong's backtracking with Lowe's configuration cache
 * (Wing, Gong 1993; Lowe, “Testing for linearizability”, 2017). It is incremental, so that the caller can cancel it,
 * show progress or limit its steps.
 */
import { present } from '../base/assert.ts';
import { Configurations } from './configurations.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';
import { Roster } from './roster.ts';
import { ObservedStates } from './sights.ts';

/** A frame of the search stack: a placed operation, and the data needed to undo it. */
interface Placed {
  readonly index: number;
  readonly before: State;
  /** The candidate to try next after backtracking; −1 if the move was forced. */
  readonly resume: number;
  readonly afterUnknown: boolean;
  readonly earlier: Placed | undefined;
}

export type Linearizability = 'holds' | 'violated';

interface Settings {
  /** Prune branches that the next response refutes. `longest` may then omit other operations besides `stuck`. */
  readonly looksAhead?: boolean;
  /** The result of `valuesSeen`, if already computed. */
  readonly values?: readonly string[];
}

export class Linearization {
  readonly operations: readonly CheckedOperation[];
  outcome: Linearizability | undefined;
  /** Search steps so far. */
  steps = 0;
  /** The furthest response that no order has got past, as an index into `operations`; −1 if none yet. */
  stuck = -1;
  private readonly roster: Roster;
  private readonly observed: ObservedStates;
  private readonly looksAhead: boolean;
  private readonly visited: Configurations;
  /** The top of the current stack, and of a stack that got as far as `stuck`. */
  private last: Placed | undefined;
  private furthest: Placed | undefined;
  /** The number of completed operations that `furthest` leaves unplaced. */
  private leftAtFurthest = 0;
  private state: State = null;
  private afterUnknown = false;
  private covered = -1;
  /** The next candidate to try; 0 on entering a configuration. */
  private resume = 0;
  private entering = true;

  constructor(operations: readonly CheckedOperation[], { looksAhead = true, values }: Settings = {}) {
    this.looksAhead = looksAhead;
    this.operations = operations;
    this.visited = new Configurations(operations);
    this.roster = new Roster(operations);
    this.observed = new ObservedStates(operations, values);
    if (this.roster.left === 0) this.outcome = 'holds';
  }

  /** The number of completed operations not yet placed. */
  get left(): number {
    return this.roster.left;
  }

  /** The linearization, as indices into `operations`. Valid only if the outcome is `holds`. */
  get witness(): readonly number[] {
    return indicesUpTo(this.last);
  }

  /** An order that explains every read and cas that returned before `stuck`, as indices into `operations`. */
  get longest(): readonly number[] {
    return indicesUpTo(this.furthest);
  }

  /** Runs up to `steps` more steps; undefined if there is no outcome yet. */
  advance(steps: number): Linearizability | undefined {
    const limit = this.steps + steps;
    while (this.outcome === undefined && this.steps < limit) this.move();
    return this.outcome;
  }

  private move(): void {
    this.steps += 1;
    const indices = this.roster.candidates(false);
    if (this.entering) {
      this.entering = false;
      const forced = indices.find((index) => this.changesNothing(index));
      if (forced !== undefined) return this.place(forced, -1);
      if (this.isVisited()) return this.backtrack();
    }
    this.covered = this.afterUnknown ? -1 : this.firstCovered(indices);
    for (let at = this.resume; at < indices.length; at += 1) {
      const index = present(indices[at], 'candidate');
      if (this.fits(index)) return this.place(index, at + 1);
    }
    const all = this.roster.candidates(true);
    const isNeeded = all.length > indices.length ? this.needsOf(all) : undefined;
    for (let at = Math.max(this.resume, indices.length); at < all.length; at += 1) {
      const index = present(all[at], 'candidate');
      if (isNeeded?.(effectOn(this.state, this.operation(index))) && this.fits(index)) return this.place(index, at + 1);
    }
    this.recordProgress();
    this.backtrack();
  }

  /**
   * Tests whether any of these candidates needs a state. An operation of unknown outcome can be postponed until one
   * does.
   */
  private needsOf(indices: readonly number[]): (state: State) => boolean {
    const wanted = new Set<unknown>();
    for (const index of indices) {
      const { op, expected = null, result } = this.operation(index);
      if (op === 'append' || (op === 'cas' && result === false)) return () => true;
      if (op !== 'write') wanted.add(op === 'cas' ? expected : result);
    }
    return (state) => wanted.has(state);
  }

  /**
   * A completed operation that is consistent with the current state and leaves it unchanged can be placed at once.
   * Writes are excluded: one that changes nothing now may be needed later.
   */
  private changesNothing(index: number): boolean {
    const operation = this.operation(index);
    if (operation.op === 'write' || !isKnown(operation)) return false;
    return explains(this.state, operation, operation.result) && effectOn(this.state, operation) === this.state;
  }

  /**
   * The first write whose value no remaining operation observes. Only another write can follow it, so it can be placed
   * just before whichever write comes next.
   */
  private firstCovered(indices: readonly number[]): number {
    return (
      indices.find((index) => {
        const operation = this.operation(index);
        return operation.op === 'write' && isKnown(operation) && this.observed.isDead(effectOn(this.state, operation));
      }) ?? -1
    );
  }

  /**
   * Whether the operation can be placed now. One of unknown outcome is placed only if it makes an observable change,
   * has no unplaced earlier twin, and is not overwritten at once. Otherwise the order without it is as good.
   */
  private fits(index: number): boolean {
    const operation = this.operation(index);
    if (
      operation.op === 'write' &&
      (this.afterUnknown || (this.covered >= 0 && this.covered !== index && isKnown(operation)))
    )
      return false;
    if (operation.op === 'append' && this.looksAhead && this.refutesNextResponse(operation)) return false;
    if (isKnown(operation)) return explains(this.state, operation, operation.result);
    const state = effectOn(this.state, operation);
    return state !== this.state && !this.observed.isDead(state) && !this.roster.hasFreeTwin(index);
  }

  /** Whether `append` makes the next response impossible, with no write left that could restart its value. */
  private refutesNextResponse(append: CheckedOperation): boolean {
    const next = this.operations[this.roster.nextObserver()];
    if (next === undefined || (next.op === 'cas' && onlyObserves(next, next.result))) return false;
    const seen = next.op === 'cas' ? next.expected : next.result;
    if (typeof seen !== 'string') return true;
    return !seen.startsWith(effectOn(this.state, append) ?? '') && !this.roster.mayBegin(seen, next.return);
  }

  private place(index: number, resume: number): void {
    const operation = this.operation(index);
    this.last = { index, before: this.state, resume, afterUnknown: this.afterUnknown, earlier: this.last };
    this.visited.toggle(index);
    this.roster.take(index);
    this.observed.take(index);
    this.state = effectOn(this.state, operation);
    this.afterUnknown = !isKnown(operation);
    this.resume = 0;
    this.entering = true;
    if (this.roster.left === 0) this.outcome = 'holds';
  }

  /** Backtracks to the last configuration that has an untried candidate. */
  private backtrack(): void {
    for (;;) {
      const { last } = this;
      if (last === undefined) {
        this.outcome = 'violated';
        return;
      }
      this.roster.putBack(last.index);
      this.observed.putBack(last.index);
      this.visited.toggle(last.index);
      this.last = last.earlier;
      this.state = last.before;
      this.afterUnknown = last.afterUnknown;
      if (last.resume < 0) continue;
      this.resume = last.resume;
      return;
    }
  }

  /**
   * Updates `stuck`. Writes and appends fit anywhere, so an order gets as far as the first read or cas that it omits.
   */
  private recordProgress(): void {
    const next = this.roster.nextObserver();
    if (next < 0) return;
    const ahead = this.stuck < 0 ? 1 : this.operation(next).return - this.operation(this.stuck).return;
    if ((ahead || next - this.stuck || this.leftAtFurthest - this.left) <= 0) return;
    this.stuck = next;
    this.furthest = this.last;
    this.leftAtFurthest = this.left;
  }

  /** Whether the search has visited this configuration. Records it if not. */
  private isVisited(): boolean {
    return this.visited.revisits(2 * this.observed.numberOf(this.state) + Number(this.afterUnknown));
  }

  private operation(index: number): CheckedOperation {
    return present(this.operations[index], 'operation');
  }
}

function indicesUpTo(last: Placed | undefined): readonly number[] {
  const indices: number[] = [];
  for (let placed = last; placed !== undefined; placed = placed.earlier) indices.push(placed.index);
  return indices.reverse();
}
