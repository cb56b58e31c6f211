/** State abstraction: drops the names of processes, and keeps only the order of numbers. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { PersistentVector } from '../../../core/base/persistent-vector.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { hash } from '../../../core/sim/randomness.ts';
import { mixLow } from '../../verify/hash.ts';

export interface Abstraction {
  /** A hash of the value without its numbers. */
  readonly shape: number;
  readonly numbers: readonly number[];
  /** A hash of both. */
  readonly key: number;
}

export function abstractionOf(whole: unknown, names: readonly ProcessId[]): Abstraction {
  let shape = 0;
  const numbers: number[] = [];
  const add = (value: unknown): void => {
    if (typeof value === 'number') {
      numbers.push(value);
    } else if (typeof value !== 'object' || value === null) {
      shape = hash(shape, value === null || names.includes(String(value)) ? '' : String(value));
    } else if ('round' in value && 'process' in value) {
      // A ballot is one number.
      numbers.push(Number(value.round) + names.indexOf(String(value.process)) / names.length);
    } else {
      const parts = partsOf(value);
      shape = mixLow(shape, parts.length);
      for (const part of parts) add(part);
    }
  };
  add(whole);
  return { shape, numbers, key: hash(shape, numbers.join()) | 0 };
}

function partsOf(value: object): readonly unknown[] {
  if (value instanceof PersistentVector) return value.slice(0);
  return value instanceof PersistentMap ? value.entries() : Object.values(value);
}

/** A hash of the abstractions in any order, with each number replaced by its rank among all of them. */
export function cellOf(abstractions: readonly Abstraction[]): number {
  const ranked: number[] = [];
  for (const { numbers } of abstractions)
    for (const number of numbers) if (!ranked.includes(number)) ranked.push(number);
  ranked.sort((a, b) => a - b);
  let cell = 0;
  for (const { shape, numbers } of abstractions) {
    let mixed = mixLow(shape, 1);
    for (const number of numbers) mixed = mixLow(mixed, ranked.indexOf(number));
    cell = (cell + mixed) | 0;
  }
  return cell;
}
