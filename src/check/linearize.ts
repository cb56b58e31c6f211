/**
 * Searches one key's operations for an order that a register explains: Wing and Gong's search with Lowe's memory of
 * configurations (Wing, Gong 1993; Lowe, “Testing for linearizability”, 2017). It runs in slices, so that whoever asks
 * can stop it, show how far it is, or set a limit in steps.
 */
import { present } from '../base/assert.ts';
import { Configurations } from './configurations.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';
import { Roster } from './roster.ts';
import { Sights } from './sights.ts';

/** One operation given its place, and what is needed to take it back. */
interface Placed {
  readonly place: number;
  readonly before: State;
  /** The place among the candidates from which the search goes on when this one is taken back; −1: there is no other way. */
  readonly resume: number;
  readonly afterUnknown: boolean;
  readonly earlier: Placed | undefined;
}

export type Outcome = 'holds' | 'violated';

interface Settings {
  /** Leaves ways early that the next answer refutes; `longest` may then lack operations beside `stuck`. */
  readonly looksAhead?: boolean;
  /** `valuesSeen`, where they were sorted before. */
  readonly values?: readonly string[];
}

export class Linearization {
  readonly operations: readonly CheckedOperation[];
  outcome: Outcome | undefined;
  /** Candidates tried so far. */
  steps = 0;
  /** The answer that no order has got past so far, as an index into `operations`; −1: none yet. */
  stuck = -1;
  private readonly roster: Roster;
  private readonly sights: Sights;
  private readonly looksAhead: boolean;
  private readonly seen: Configurations;
  /** The end of the order that is being tried, and of one that got as far as `stuck`. */
  private last: Placed | undefined;
  private furthest: Placed | undefined;
  /** Known operations that `furthest` leaves without a place. */
  private leftThen = 0;
  private state: State = null;
  private afterUnknown = false;
  private covered = -1;
  /** The next candidate to try; 0 on entering a configuration. */
  private resume = 0;
  private entering = true;

  constructor(operations: readonly CheckedOperation[], { looksAhead = true, values }: Settings = {}) {
    this.looksAhead = looksAhead;
    this.operations = operations;
    this.seen = new Configurations(operations);
    this.roster = new Roster(operations);
    this.sights = new Sights(operations, values);
    if (this.roster.left === 0) this.outcome = 'holds';
  }

  /** Known operations still without a place. */
  get left(): number {
    return this.roster.left;
  }

  /** Indices into `operations`, in the order found; only where it holds. */
  get witness(): readonly number[] {
    return placesUpTo(this.last);
  }

  /** Indices into `operations`: an order that explains every read and cas answered before `stuck`. */
  get longest(): readonly number[] {
    return placesUpTo(this.furthest);
  }

  /** Tries at most `steps` candidates more; undefined: not decided yet. */
  advance(steps: number): Outcome | undefined {
    const limit = this.steps + steps;
    while (this.outcome === undefined && this.steps < limit) this.move();
    return this.outcome;
  }

  private move(): void {
    this.steps += 1;
    const places = this.roster.candidates(false);
    if (this.entering) {
      this.entering = false;
      const forced = places.find((place) => this.changesNothing(place));
      if (forced !== undefined) return this.place(forced, -1);
      if (this.wasHere()) return this.takeBack();
    }
    this.covered = this.afterUnknown ? -1 : this.firstCovered(places);
    for (let at = this.resume; at < places.length; at += 1) {
      const place = present(places[at], 'candidate');
      if (this.fits(place)) return this.place(place, at + 1);
    }
    const all = this.roster.candidates(true);
    const isNeeded = all.length > places.length ? this.needsOf(all) : undefined;
    for (let at = Math.max(this.resume, places.length); at < all.length; at += 1) {
      const place = present(all[at], 'candidate');
      if (isNeeded?.(effectOn(this.state, this.operation(place))) && this.fits(place)) return this.place(place, at + 1);
    }
    this.note();
    this.takeBack();
  }

  /** States that one of these candidates has a use for: an operation of unknown outcome can always wait until then. */
  private needsOf(places: readonly number[]): (state: State) => boolean {
    const wanted = new Set<unknown>();
    for (const place of places) {
      const { op, expected = null, result } = this.operation(place);
      if (op === 'append' || (op === 'cas' && result === false)) return () => true;
      if (op !== 'write') wanted.add(op === 'cas' ? expected : result);
    }
    return (state) => wanted.has(state);
  }

  /**
   * A known operation that the register explains as it stands and that leaves it so may as well take effect now. Not a
   * write: of what it finds it may leave the same now and something else later.
   */
  private changesNothing(place: number): boolean {
    const operation = this.operation(place);
    if (operation.op === 'write' || !isKnown(operation)) return false;
    return explains(this.state, operation, operation.result) && effectOn(this.state, operation) === this.state;
  }

  /**
   * The first write of what nobody looks at any more. Only another write can follow it, so whichever write comes next,
   * this one may as well come right before it.
   */
  private firstCovered(places: readonly number[]): number {
    return (
      places.find((place) => {
        const operation = this.operation(place);
        return operation.op === 'write' && isKnown(operation) && this.sights.isDead(effectOn(this.state, operation));
      }) ?? -1
    );
  }

  /**
   * An operation of unknown outcome takes effect only where it changes something that may be observed, where no twin of it
   * is still free, and where no blind write follows at once: without it, that order would be as good.
   */
  private fits(place: number): boolean {
    const operation = this.operation(place);
    if (
      operation.op === 'write' &&
      (this.afterUnknown || (this.covered >= 0 && this.covered !== place && isKnown(operation)))
    )
      return false;
    if (operation.op === 'append' && this.looksAhead && this.leadsAstray(operation)) return false;
    if (isKnown(operation)) return explains(this.state, operation, operation.result);
    const state = effectOn(this.state, operation);
    return state !== this.state && !this.sights.isDead(state) && !this.roster.hasFreeTwin(place);
  }

  /** Whether the next answer can no longer be explained after `append`: no write is left that could begin its value anew. */
  private leadsAstray(append: CheckedOperation): boolean {
    const next = this.operations[this.roster.nextObserver()];
    if (next === undefined || (next.op === 'cas' && onlyObserves(next, next.result))) return false;
    const seen = next.op === 'cas' ? next.expected : next.result;
    if (typeof seen !== 'string') return true;
    return !seen.startsWith(effectOn(this.state, append) ?? '') && !this.roster.mayBegin(seen, next.return);
  }

  private place(place: number, resume: number): void {
    const operation = this.operation(place);
    this.last = { place, before: this.state, resume, afterUnknown: this.afterUnknown, earlier: this.last };
    this.seen.toggle(place);
    this.roster.take(place);
    this.sights.take(place);
    this.state = effectOn(this.state, operation);
    this.afterUnknown = !isKnown(operation);
    this.resume = 0;
    this.entering = true;
    if (this.roster.left === 0) this.outcome = 'holds';
  }

  /** Back to the last configuration where something else can be tried. */
  private takeBack(): void {
    for (;;) {
      const { last } = this;
      if (last === undefined) {
        this.outcome = 'violated';
        return;
      }
      this.roster.putBack(last.place);
      this.sights.putBack(last.place);
      this.seen.toggle(last.place);
      this.last = last.earlier;
      this.state = last.before;
      this.afterUnknown = last.afterUnknown;
      if (last.resume < 0) continue;
      this.resume = last.resume;
      return;
    }
  }

  /** Writes and appends fit anywhere: an order gets as far as the first read or cas that it leaves out. */
  private note(): void {
    const next = this.roster.nextObserver();
    if (next < 0) return;
    const ahead = this.stuck < 0 ? 1 : this.operation(next).return - this.operation(this.stuck).return;
    if ((ahead || next - this.stuck || this.leftThen - this.left) <= 0) return;
    this.stuck = next;
    this.furthest = this.last;
    this.leftThen = this.left;
  }

  /** Whether the search has been in this configuration before; it is remembered from now on. */
  private wasHere(): boolean {
    return this.seen.revisits(2 * this.sights.numberOf(this.state) + Number(this.afterUnknown));
  }

  private operation(place: number): CheckedOperation {
    return present(this.operations[place], 'operation');
  }
}

function placesUpTo(last: Placed | undefined): readonly number[] {
  const places: number[] = [];
  for (let placed = last; placed !== undefined; placed = placed.earlier) places.push(placed.place);
  return places.reverse();
}
