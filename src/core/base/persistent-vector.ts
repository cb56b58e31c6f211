/**
 * An immutable list with structural sharing. Logs and monitor memories change by one element per event, so copying them
 * whole would dominate the run time.
 *
 * Versions share nodes and never read past their own length. The first append to a version therefore writes in place. A
 * second append to the same version finds the slot taken, and copies.
 */
const BITS = 4;
const WIDTH = 1 << BITS;
const MASK = WIDTH - 1;

type Node<Value> = (Node<Value> | Value | undefined)[];

export class PersistentVector<Value> {
  readonly length: number;
  /** Levels below the root; 0: the root holds values. */
  private readonly depth: number;
  private readonly root: Node<Value>;

  private constructor(length: number, depth: number, root: Node<Value>) {
    this.length = length;
    this.depth = depth;
    this.root = root;
  }

  static readonly #empty = new PersistentVector<never>(0, 0, []);

  static empty<Value>(): PersistentVector<Value> {
    return PersistentVector.#empty;
  }

  static of<Value>(values: Iterable<Value>): PersistentVector<Value> {
    let vector = PersistentVector.empty<Value>();
    for (const value of values) vector = vector.push(value);
    return vector;
  }

  /** undefined outside [0, length) and in gaps. */
  get(index: number): Value | undefined {
    if (index < 0 || index >= this.length) return undefined;
    let node = this.root;
    for (let level = this.depth; level > 0; level -= 1) node = node[(index >> (level * BITS)) & MASK] as Node<Value>;
    return node[index & MASK] as Value | undefined;
  }

  push(value: Value): PersistentVector<Value> {
    return this.pushAny(value);
  }

  /** `index` may be past the end; the gap is filled with undefined. */
  set(index: number, value: Value): PersistentVector<Value> {
    if (index < this.length)
      return new PersistentVector(this.length, this.depth, withValue(this.root, this.depth, index, value));
    let filled: PersistentVector<Value> = this;
    while (filled.length < index) filled = filled.pushAny(undefined);
    return filled.pushAny(value);
  }

  /** The first `length` elements. */
  take(length: number): PersistentVector<Value> {
    if (length >= this.length) return this;
    if (length <= 0) return PersistentVector.empty();
    return new PersistentVector(length, this.depth, this.root);
  }

  /** Elements from `first` up to, not including, `end`. */
  slice(first: number, end: number = this.length): Value[] {
    const values: Value[] = [];
    for (let index = Math.max(0, first); index < Math.min(end, this.length); index += 1)
      values.push(this.get(index) as Value);
    return values;
  }

  private pushAny(value: Value | undefined): PersistentVector<Value> {
    const { length, depth, root } = this;
    // The empty list is a shared singleton, so it must not be written in place.
    if (length === 0) return new PersistentVector(1, 0, [value]);
    if (length === WIDTH << (depth * BITS))
      return new PersistentVector(length + 1, depth + 1, [root, singleton(depth, value)]);
    return new PersistentVector(length + 1, depth, appendTo(root, depth, length, value));
  }
}

/** A subtree of this height that holds one value. */
function singleton<Value>(level: number, value: Value | undefined): Node<Value> {
  return level === 0 ? [value] : [singleton(level - 1, value)];
}

/** Appends a value at `index`. Returns `node` itself if the slot was free and could be written in place. */
function appendTo<Value>(node: Node<Value>, level: number, index: number, value: Value | undefined): Node<Value> {
  const slot = (index >> (level * BITS)) & MASK;
  const hasChild = (index & ((1 << (level * BITS)) - 1)) !== 0;
  const before = hasChild ? (node[slot] as Node<Value>) : undefined;
  const next =
    level === 0
      ? value
      : before === undefined
        ? singleton(level - 1, value)
        : appendTo(before, level - 1, index, value);
  if (before !== undefined && next === before) return node;
  if (node.length > slot) return [...node.slice(0, slot), next];
  node.push(next);
  return node;
}

function withValue<Value>(node: Node<Value>, level: number, index: number, value: Value): Node<Value> {
  const copy = node.slice();
  const slot = (index >> (level * BITS)) & MASK;
  copy[slot] = level === 0 ? value : withValue(node[slot] as Node<Value>, level - 1, index, value);
  return copy;
}
