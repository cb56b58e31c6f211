/**
 * Partial-order reduction by sleep sets (Godefroid, “Partial-Order Methods for the Verification of Concurrent Systems”,
 * 1996, chapter 5). Two independent actions lead to the same state in either order, so only one order is explored: an
 * action that was already explored "sleeps" in the successors of later independent actions. Every state is still
 * reached by a shortest path.
 */

/** Integers per sleep-set entry: the action's key (two) and its footprint. */
export const SLEEP_ENTRY = 3;

/** A read set of all processes. It makes an action dependent on every other. */
export const EVERYTHING = ~0;

const LANE_BITS = 12;
const CLAIM_BITS = 14;
const OWN_SHIFT = LANE_BITS + CLAIM_BITS;

/**
 * An action's footprint as a bit set: its process, the claims that observe it, and the processes that those read. Lanes
 * or claims beyond the available bits share one, which is conservative: it only adds dependencies.
 */
export function footprintOf(lane: number, claims: number, read: number): number {
  return (
    ((lane % LANE_BITS) << OWN_SHIFT) |
    (folded(claims, CLAIM_BITS) << LANE_BITS) |
    folded(read | (1 << lane), LANE_BITS)
  );
}

/** Two actions are independent if neither touches the other's process and no claim observes both. */
export function areIndependent(one: number, other: number): boolean {
  const sharedClaims = (one >> LANE_BITS) & (other >> LANE_BITS) & ((1 << CLAIM_BITS) - 1);
  return sharedClaims === 0 && (one & (1 << (other >> OWN_SHIFT))) === 0 && (other & (1 << (one >> OWN_SHIFT))) === 0;
}

function folded(bits: number, width: number): number {
  let sum = 0;
  for (let rest = bits; rest !== 0; rest >>>= width) sum |= rest & ((1 << width) - 1);
  return sum;
}

/** Whether the action with this key is in the sleep set, which has `size` integers. */
export function isAsleep(sleepSet: Int32Array, size: number, low: number, high: number): boolean {
  for (let at = 0; at < size; at += SLEEP_ENTRY) if (sleepSet[at] === low && sleepSet[at + 1] === high) return true;
  return false;
}

/** Intersects `sleepSet` with `others` in place. Returns the new length in integers. */
export function intersect(sleepSet: Int32Array, others: Int32Array, size: number): number {
  let length = 0;
  for (let at = 0; at < sleepSet.length; at += SLEEP_ENTRY) {
    if (!isAsleep(others, size, sleepSet[at] as number, sleepSet[at + 1] as number)) continue;
    for (let part = 0; part < SLEEP_ENTRY; part += 1) sleepSet[length + part] = sleepSet[at + part] as number;
    length += SLEEP_ENTRY;
  }
  return length;
}
