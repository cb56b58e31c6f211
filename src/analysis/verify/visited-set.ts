/**
 * The set of visited states, by fingerprint. Between levels, it decides which successors are new and assigns each to a
 * worker.
 */
import { comesFirst, doubled, FingerprintSet } from './fingerprints.ts';
import { IntList, Rows } from './rows.ts';
import { intersect } from './sleep.ts';

/** Levels are split among workers from this size on. Until then, every worker expands every state. */
const MIN_LEVEL_TO_SPLIT = 64;

export class VisitedSet {
  readonly states = new FingerprintSet();
  /** Each state's parent, or -1 for an initial state. */
  private parents = new Int32Array(1 << 10);
  /** Whether all workers still expand the same states. */
  isCommon = true;

  parentOf(state: number): number {
    return this.parents[state] as number;
  }

  /** Takes each worker's offers (see `Expander.offers`) and returns its grants (see `Expander.take`). */
  merge(offers: readonly Int32Array[]): readonly Int32Array<ArrayBuffer>[] {
    const { states } = this;
    const first = states.length;
    /**
     * For each new state, its sleep set and its index in each worker's offers (a hole if that worker did not find it).
     */
    const sleepSets = new Rows();
    const offerIndices = offers.map(() => [] as number[]);
    for (const [worker, offer] of offers.entries()) {
      const indices = offerIndices[worker] as number[];
      for (let at = 0, offerIndex = 0; at < offer.length; at += 4 + (offer[at + 3] as number), offerIndex += 1) {
        const known = states.length;
        const state = states.add(offer[at] as number, offer[at + 1] as number);
        if (state < first) continue;
        const sleepSet = offer.subarray(at + 4, at + 4 + (offer[at + 3] as number));
        const parent = offer[at + 2] as number;
        indices[state - first] = offerIndex;
        if (states.length > known) {
          this.setParent(state, parent);
          sleepSets.push(sleepSet, sleepSet.length);
          continue;
        }
        if (this.isBefore(parent, this.parentOf(state))) this.setParent(state, parent);
        const kept = sleepSets.get(state - first);
        sleepSets.truncate(state - first, intersect(kept, sleepSet, sleepSet.length));
      }
    }
    return this.grant(first, sleepSets, offerIndices);
  }

  /** A state that several workers found goes to the one with the least load, counting the states it may still get. */
  private grant(
    first: number,
    sleepSets: Rows,
    offerIndices: readonly (readonly number[])[],
  ): readonly Int32Array<ArrayBuffer>[] {
    const grants = offerIndices.map(() => new IntList());
    // `reduce` skips the holes, which are the states that a worker did not find.
    const counts = offerIndices.map((indices) => indices.reduce((count) => count + 1, 0));
    const isForAll = this.isCommon && sleepSets.length < MIN_LEVEL_TO_SPLIT;
    const give = (worker: number, index: number) => {
      const sleepSet = sleepSets.get(index);
      counts[worker] = (counts[worker] as number) + 1;
      grants[worker]?.push(offerIndices[worker]?.[index] as number);
      grants[worker]?.push(first + index);
      grants[worker]?.push(sleepSet.length);
      grants[worker]?.add(sleepSet);
    };
    for (let index = 0; index < sleepSets.length; index += 1) {
      let leastLoaded = -1;
      for (let worker = 0; worker < offerIndices.length; worker += 1) {
        if (offerIndices[worker]?.[index] === undefined) continue;
        counts[worker] = (counts[worker] as number) - 1;
        if (isForAll) give(worker, index);
        else if (leastLoaded < 0 || (counts[worker] as number) < (counts[leastLoaded] as number)) leastLoaded = worker;
      }
      if (leastLoaded >= 0) give(leastLoaded, index);
    }
    this.isCommon = isForAll;
    return grants.map((grant) => grant.all());
  }

  private setParent(state: number, parent: number): void {
    if (state >= this.parents.length) this.parents = doubled(this.parents);
    this.parents[state] = parent;
  }

  private isBefore(one: number, other: number): boolean {
    const { low, high } = this.states;
    return one >= 0 && comesFirst(low[one] as number, high[one] as number, low[other] as number, high[other] as number);
  }
}
