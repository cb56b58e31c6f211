/** An immutable map from strings that shares structure between versions (a hash trie). */

/** Few keys stand side by side; more of them are told apart by the bits of their hashes. */
interface Node<Value> {
  readonly size: number;
  readonly keys: readonly string[];
  readonly values: readonly Value[];
  /** By the next bits of the hash; undefined: the keys are here. */
  readonly inner: readonly Node<Value>[] | undefined;
}

/** Keys that stand side by side: to look through them takes no longer than a hash. */
const FEW = 8;
const BITS = 4;
const MASK = (1 << BITS) - 1;
const LEVELS = 32 / BITS;

const NOTHING: Node<never> = { size: 0, keys: [], values: [], inner: undefined };
const NOTHING_BELOW: readonly Node<never>[] = Array.from({ length: 1 << BITS }, () => NOTHING);

export class PersistentMap<Value> {
  private readonly root: Node<Value>;

  private constructor(root: Node<Value>) {
    this.root = root;
  }

  static empty<Value>(): PersistentMap<Value> {
    return new PersistentMap<Value>(NOTHING);
  }

  get size(): number {
    return this.root.size;
  }

  get(key: string): Value | undefined {
    let node = this.root;
    if (node.inner !== undefined)
      for (let hash = hashOf(key); node.inner !== undefined; hash >>>= BITS)
        node = node.inner[hash & MASK] as Node<Value>;
    const place = placeOf(node.keys, key);
    return place < 0 ? undefined : node.values[place];
  }

  set(key: string, value: Value): PersistentMap<Value> {
    return new PersistentMap(withKey(this.root, 0, key, value));
  }

  /** Sorted by key, so that the order does not depend on history. */
  entries(isWanted: (value: Value) => boolean = () => true): (readonly [key: string, value: Value])[] {
    const found: (readonly [string, Value])[] = [];
    const gather = ({ keys, values, inner }: Node<Value>) => {
      inner?.forEach(gather);
      values.forEach((value, place) => {
        if (isWanted(value)) found.push([keys[place] as string, value]);
      });
    };
    gather(this.root);
    return found.sort(([a], [b]) => (a < b ? -1 : 1));
  }
}

function withKey<Value>(node: Node<Value>, level: number, key: string, value: Value): Node<Value> {
  const { size, keys, values, inner } = node;
  if (inner !== undefined) {
    const slot = (hashOf(key) >>> (level * BITS)) & MASK;
    const before = inner[slot] as Node<Value>;
    const after = withKey(before, level + 1, key, value);
    return { size: size - before.size + after.size, keys, values, inner: replaced(inner, slot, after) };
  }
  const place = placeOf(keys, key);
  if (place >= 0) return { size, keys, values: replaced(values, place, value), inner };
  if (size < FEW || level === LEVELS)
    return { size: size + 1, keys: [...keys, key], values: [...values, value], inner };
  let split: Node<Value> = { size: 0, keys: [], values: [], inner: NOTHING_BELOW };
  keys.forEach((own, index) => {
    split = withKey(split, level, own, values[index] as Value);
  });
  return withKey(split, level, key, value);
}

/** Quicker than `with`, which the compiler does not know. */
function replaced<Item>(list: readonly Item[], place: number, item: Item): readonly Item[] {
  const copy = list.slice();
  copy[place] = item;
  return copy;
}

function placeOf(keys: readonly string[], key: string): number {
  for (let place = 0; place < keys.length; place += 1) if (keys[place] === key) return place;
  return -1;
}

function hashOf(key: string): number {
  let hash = 0;
  for (let index = 0; index < key.length; index += 1) hash = (Math.imul(hash, 31) + key.charCodeAt(index)) | 0;
  return (hash ^ (hash >>> 15)) >>> 0;
}
