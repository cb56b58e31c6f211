import type { PersistentVector } from './persistent-vector.ts';

/** Binary search for the length of the prefix in which `holds` is true. */
export function countWhile<Item>(
  items: ArrayLike<Item> | PersistentVector<Item>,
  holds: (item: Item) => boolean,
): number {
  return partitionPoint(items.length, (index) => {
    const item = 'get' in items ? items.get(index) : items[index];
    return item !== undefined && holds(item);
  });
}

/** Binary search for the first index at which `holds` is false, or `length`. It must be false from there on. */
export function partitionPoint(length: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
