/** A hash set of fingerprints in flat arrays. It assigns ids from 0 in insertion order. */

const INITIAL_CAPACITY = 1 << 10;

export class FingerprintSet {
  length = 0;
  low = new Int32Array(INITIAL_CAPACITY);
  high = new Int32Array(INITIAL_CAPACITY);
  /** Open addressing: 0 is a free slot, anything else is an id + 1. */
  private slots = new Int32Array(2 * INITIAL_CAPACITY);

  /** Returns the fingerprint's id. It was new if `length` has grown. */
  add(low: number, high: number): number {
    const mask = this.slots.length - 1;
    let slot = (low ^ (high >>> 7)) & mask;
    for (let found = this.slots[slot] as number; found !== 0; found = this.slots[slot] as number) {
      if (this.low[found - 1] === low && this.high[found - 1] === high) return found - 1;
      slot = (slot + 1) & mask;
    }
    const id = this.length++;
    if (id === this.low.length) {
      this.low = doubled(this.low);
      this.high = doubled(this.high);
    }
    this.low[id] = low;
    this.high[id] = high;
    this.slots[slot] = id + 1;
    if (this.length * 2 > this.slots.length) this.grow();
    return id;
  }

  clear(): void {
    this.length = 0;
    this.slots.fill(0);
  }

  private grow(): void {
    this.slots = new Int32Array(2 * this.slots.length);
    const mask = this.slots.length - 1;
    for (let id = 0; id < this.length; id += 1) {
      let slot = ((this.low[id] as number) ^ ((this.high[id] as number) >>> 7)) & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = id + 1;
    }
  }
}

export function doubled(numbers: Int32Array): Int32Array<ArrayBuffer> {
  const grown = new Int32Array(2 * numbers.length);
  grown.set(numbers);
  return grown;
}

/** A total order on fingerprints. It breaks ties between states, so that results do not depend on the workers. */
export function comesFirst(low: number, high: number, otherLow: number, otherHigh: number): boolean {
  return low === otherLow ? high < otherHigh : low < otherLow;
}
