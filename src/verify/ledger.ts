/** All states that were reached, by their fingerprints: says which of those that were found are new, and who goes on with them. */
import { comesFirst, Fingerprints, longer } from './fingerprints.ts';
import { Integers, Rows } from './rows.ts';
import { keepCommon } from './sleep.ts';

/** From so many states a level on each is looked at by one worker; before, all workers look at all. */
const ENOUGH_TO_SHARE = 64;

export class Ledger {
  readonly states = new Fingerprints();
  /** By state: the one from which it was reached, -1 for none. */
  private parents = new Int32Array(1 << 10);
  /** All workers look at the same states. */
  isCommon = true;

  parentOf(state: number): number {
    return this.parents[state] as number;
  }

  /** By worker: what it offers (see `Expander.offers`), and the grants that it gets for that. */
  settle(offers: readonly Int32Array[]): readonly Int32Array<ArrayBuffer>[] {
    const { states } = this;
    const first = states.length;
    /** By new state: its sleeping steps; by worker its place there, or -1. */
    const sleepers = new Rows();
    const places = offers.map(() => [] as number[]);
    for (const [worker, offer] of offers.entries()) {
      const mine = places[worker] as number[];
      for (let at = 0, place = 0; at < offer.length; at += 4 + (offer[at + 3] as number), place += 1) {
        const known = states.length;
        const state = states.add(offer[at] as number, offer[at + 1] as number);
        if (state < first) continue;
        const asleep = offer.subarray(at + 4, at + 4 + (offer[at + 3] as number));
        const parent = offer[at + 2] as number;
        mine[state - first] = place;
        if (states.length > known) {
          this.setParent(state, parent);
          sleepers.push(asleep, asleep.length);
          continue;
        }
        if (this.isBefore(parent, this.parentOf(state))) this.setParent(state, parent);
        const kept = sleepers.get(state - first);
        sleepers.cut(state - first, keepCommon(kept, asleep, asleep.length));
      }
    }
    return this.grant(first, sleepers, places);
  }

  /** A state that several have found goes to whoever has the fewest, counting all that may still fall to them. */
  private grant(
    first: number,
    sleepers: Rows,
    places: readonly (readonly number[])[],
  ): readonly Int32Array<ArrayBuffer>[] {
    const grants = places.map(() => new Integers());
    // `reduce` skips the holes: states that a worker has not found.
    const counts = places.map((mine) => mine.reduce((count) => count + 1, 0));
    const isForAll = this.isCommon && sleepers.length < ENOUGH_TO_SHARE;
    const give = (worker: number, index: number) => {
      const asleep = sleepers.get(index);
      counts[worker] = (counts[worker] as number) + 1;
      grants[worker]?.push(places[worker]?.[index] as number);
      grants[worker]?.push(first + index);
      grants[worker]?.push(asleep.length);
      grants[worker]?.add(asleep);
    };
    for (let index = 0; index < sleepers.length; index += 1) {
      let fewest = -1;
      for (let worker = 0; worker < places.length; worker += 1) {
        if (places[worker]?.[index] === undefined) continue;
        counts[worker] = (counts[worker] as number) - 1;
        if (isForAll) give(worker, index);
        else if (fewest < 0 || (counts[worker] as number) < (counts[fewest] as number)) fewest = worker;
      }
      if (fewest >= 0) give(fewest, index);
    }
    this.isCommon = isForAll;
    return grants.map((grant) => grant.all());
  }

  private setParent(state: number, parent: number): void {
    if (state >= this.parents.length) this.parents = longer(this.parents);
    this.parents[state] = parent;
  }

  private isBefore(one: number, other: number): boolean {
    const { low, high } = this.states;
    return one >= 0 && comesFirst(low[one] as number, high[one] as number, low[other] as number, high[other] as number);
  }
}
