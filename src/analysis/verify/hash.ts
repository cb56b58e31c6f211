/** 64-bit fingerprints, as two 32-bit halves. They depend only on the value, so they are the same in every worker. */

export const mixLow = (hash: number, value: number): number => {
  const mixed = Math.imul(hash ^ value, 0x85ebca6b);
  return ((mixed << 13) | (mixed >>> 19)) + 0x27d4eb2f;
};

export const mixHigh = (hash: number, value: number): number => {
  const mixed = Math.imul(hash ^ value, 0xc2b2ae35);
  return ((mixed << 17) | (mixed >>> 15)) + 0x165667b1;
};

/** Fingerprints indexed by id. */
export class HashList {
  readonly low: number[] = [];
  readonly high: number[] = [];

  /** Returns the new id. */
  push(low: number, high: number): number {
    this.low.push(low | 0);
    return this.high.push(high | 0) - 1;
  }

  /** Appends a fingerprint from another list. */
  copy(from: HashList, index: number): void {
    this.push(from.low[index] as number, from.high[index] as number);
  }
}
