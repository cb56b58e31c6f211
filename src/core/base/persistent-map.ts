/** An immutable map with string keys and structural sharing (a hash trie). */

/** A leaf holds a few keys in a list. An inner node branches on the next bits of the hash. */
interface Node<Value> {
  readonly size: number;
  readonly keys: readonly string[];
  readonly values: readonly Value[];
  /** Indexed by the next bits of the hash; undefined in a leaf. */
  readonly children: readonly Node<Value>[] | undefined;
}

/** Maximum keys per leaf. Scanning this many is no slower than hashing. */
const LEAF_SIZE = 8;
const BITS = 4;
const MASK = (1 << BITS) - 1;
const LEVELS = 32 / BITS;

const EMPTY: Node<never> = { size: 0, keys: [], values: [], children: undefined };
const EMPTY_CHILDREN: readonly Node<never>[] = Array.from({ length: 1 << BITS }, () => EMPTY);

export class PersistentMap<Value> {
  private readonly root: Node<Value>;

  private constructor(root: Node<Value>) {
    this.root = root;
  }

  static empty<Value>(): PersistentMap<Value> {
    return new PersistentMap<Value>(EMPTY);
  }

  get size(): number {
    return this.root.size;
  }

  get(key: string): Value | undefined {
    let node = this.root;
    if (node.children !== undefined)
      for (let hash = hashOf(key); node.children !== undefined; hash >>>= BITS)
        node = node.children[hash & MASK] as Node<Value>;
    const position = positionOf(node.keys, key);
    return position < 0 ? undefined : node.values[position];
  }

  set(key: string, value: Value): PersistentMap<Value> {
    return new PersistentMap(withKey(this.root, 0, key, value));
  }

  delete(key: string): PersistentMap<Value> {
    return new PersistentMap(withoutKey(this.root, hashOf(key), key));
  }

  /** Sorted by key, so that the order does not depend on insertion order. */
  entries(isWanted: (value: Value) => boolean = () => true): (readonly [key: string, value: Value])[] {
    const found: (readonly [string, Value])[] = [];
    const gather = ({ keys, values, children }: Node<Value>) => {
      children?.forEach(gather);
      values.forEach((value, position) => {
        if (isWanted(value)) found.push([keys[position] as string, value]);
      });
    };
    gather(this.root);
    return found.sort(([a], [b]) => (a < b ? -1 : 1));
  }
}

function withKey<Value>(node: Node<Value>, level: number, key: string, value: Value): Node<Value> {
  const { size, keys, values, children } = node;
  if (children !== undefined) {
    const slot = (hashOf(key) >>> (level * BITS)) & MASK;
    const before = children[slot] as Node<Value>;
    const after = withKey(before, level + 1, key, value);
    return { size: size - before.size + after.size, keys, values, children: replaced(children, slot, after) };
  }
  const position = positionOf(keys, key);
  if (position >= 0) return { size, keys, values: replaced(values, position, value), children };
  if (size < LEAF_SIZE || level === LEVELS)
    return { size: size + 1, keys: [...keys, key], values: [...values, value], children };
  let split: Node<Value> = { size: 0, keys: [], values: [], children: EMPTY_CHILDREN };
  keys.forEach((own, index) => {
    split = withKey(split, level, own, values[index] as Value);
  });
  return withKey(split, level, key, value);
}

/** `hash` has the bits that the levels above have not used. */
function withoutKey<Value>(node: Node<Value>, hash: number, key: string): Node<Value> {
  const { size, keys, values, children } = node;
  if (children === undefined) {
    const position = positionOf(keys, key);
    if (position < 0) return node;
    return { size: size - 1, keys: keys.toSpliced(position, 1), values: values.toSpliced(position, 1), children };
  }
  const before = children[hash & MASK] as Node<Value>;
  const after = withoutKey(before, hash >>> BITS, key);
  if (after === before) return node;
  return size === 1 ? EMPTY : { size: size - 1, keys, values, children: replaced(children, hash & MASK, after) };
}

/** Faster than `Array.prototype.with`, which V8 does not optimize. */
function replaced<Item>(list: readonly Item[], position: number, item: Item): readonly Item[] {
  const copy = list.slice();
  copy[position] = item;
  return copy;
}

function positionOf(keys: readonly string[], key: string): number {
  for (let position = 0; position < keys.length; position += 1) if (keys[position] === key) return position;
  return -1;
}

function hashOf(key: string): number {
  let hash = 0;
  for (let index = 0; index < key.length; index += 1) hash = (Math.imul(hash, 31) + key.charCodeAt(index)) | 0;
  return (hash ^ (hash >>> 15)) >>> 0;
}
