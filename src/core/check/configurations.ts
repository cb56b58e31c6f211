/** The cache of visited search configurations (Lowe, “Testing for linearizability”, 2017): a hash table of bit sets. */
import { type CheckedOperation, isKnown } from './history.ts';

/** Layout of an entry: the previous entry in its bucket, the hash, the state, then the two sets. */
const [HASH, STATE, SETS] = [1, 2, 3];
/** Maximum entries compared per lookup, newest first. A miss only repeats work; it cannot change the verdict. */
const MAX_COMPARED = 4_096;

export class Configurations {
  /** The placed operations with known outcome, and those with unknown outcome. */
  private readonly known: BitSet;
  private readonly unknown: BitSet;
  /** Each operation's bit in `known`, or the complement of its bit in `unknown`. */
  private readonly bits: readonly number[];
  /** The hash of `known`. */
  private hash = 0;
  private entries = new Int32Array(1024);
  /** Offset 0 is reserved to mean "no entry". */
  private end = 1;
  private buckets = new Int32Array(256);

  constructor(operations: readonly CheckedOperation[]) {
    let [known, unknown] = [0, 0];
    this.bits = operations.map((operation) => (isKnown(operation) ? known++ : ~unknown++));
    this.known = new BitSet(known);
    this.unknown = new BitSet(unknown);
  }

  /** Marks an operation as placed, or undoes that. */
  toggle(index: number): void {
    const bit = this.bits[index] ?? 0;
    if (bit < 0) return this.unknown.toggle(~bit);
    this.known.toggle(bit);
    this.hash ^= mixed(bit + 1);
  }

  /**
   * Whether the search has visited this configuration, or a better one that used a subset of its unknown operations. If
   * not, records it.
   */
  revisits(state: number): boolean {
    const { entries, buckets } = this;
    const hash = this.hash ^ mixed(~state);
    let at = buckets[hash & (buckets.length - 1)] ?? 0;
    for (let left = MAX_COMPARED; at > 0 && left > 0; at = entries[at] ?? 0, left -= 1) {
      if (entries[at + HASH] !== hash || entries[at + STATE] !== state) continue;
      if (this.unknown.includes(entries, endOf(entries, at + SETS)) && this.known.equals(entries, at + SETS))
        return true;
    }
    this.add(hash, state);
    return false;
  }

  private add(hash: number, state: number): void {
    const at = this.end;
    while (at + SETS + this.known.length + this.unknown.length > this.entries.length) this.grow();
    this.entries[at + HASH] = hash;
    this.entries[at + STATE] = state;
    this.end = this.unknown.write(this.entries, this.known.write(this.entries, at + SETS));
    this.link(at);
  }

  private link(at: number): void {
    const bucket = (this.entries[at + HASH] ?? 0) & (this.buckets.length - 1);
    this.entries[at] = this.buckets[bucket] ?? 0;
    this.buckets[bucket] = at;
  }

  private grow(): void {
    const entries = new Int32Array(2 * this.entries.length);
    entries.set(this.entries);
    this.entries = entries;
    this.buckets = new Int32Array(2 * this.buckets.length);
    for (let at = 1; at < this.end; at = endOf(entries, endOf(entries, at + SETS))) this.link(at);
  }
}

/**
 * Serialized as `from`, `to` and the words between them. Those are few, because overlapping operations have nearby
 * bits.
 */
class BitSet {
  private readonly words: Int32Array;
  /** Words before `from` are all ones, and words from `to` on are zero. */
  private from = 0;
  private to = 0;

  constructor(size: number) {
    this.words = new Int32Array((size >> 5) + 1);
  }

  /** The serialized length in words. */
  get length(): number {
    return 2 + this.to - this.from;
  }

  toggle(bit: number): void {
    const word = bit >> 5;
    this.words[word] = (this.words[word] ?? 0) ^ (1 << bit);
    this.from = Math.min(this.from, word);
    this.to = Math.max(this.to, word + 1);
    while (this.words[this.from] === -1) this.from += 1;
    while (this.to > 0 && this.words[this.to - 1] === 0) this.to -= 1;
  }

  /** Returns the offset after the written set. */
  write(entries: Int32Array, at: number): number {
    entries[at] = this.from;
    entries[at + 1] = this.to;
    for (let word = this.from; word < this.to; word += 1) entries[at + 2 + word - this.from] = this.words[word] ?? 0;
    return at + this.length;
  }

  equals(entries: Int32Array, at: number): boolean {
    if (entries[at] !== this.from || entries[at + 1] !== this.to) return false;
    for (let word = this.from; word < this.to; word += 1)
      if (entries[at + 2 + word - this.from] !== this.words[word]) return false;
    return true;
  }

  includes(entries: Int32Array, at: number): boolean {
    const from = entries[at] ?? 0;
    for (let word = (entries[at + 1] ?? 0) - 1; word >= from; word -= 1)
      if (((entries[at + 2 + word - from] ?? 0) & ~(this.words[word] ?? 0)) !== 0) return false;
    return from <= this.from;
  }
}

/** The offset after the serialized set that starts at `at`. */
function endOf(entries: Int32Array, at: number): number {
  return at + 2 + (entries[at + 1] ?? 0) - (entries[at] ?? 0);
}

/** The finalizer of MurmurHash3. */
function mixed(number: number): number {
  const once = Math.imul(number ^ (number >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
