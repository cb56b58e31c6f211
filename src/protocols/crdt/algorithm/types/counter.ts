/** The PN-Counter (Shapiro et al. 2011, §3.1): each replica counts its own increments and decrements. */
import { combine, type Letter, type Vector } from './ids.ts';

export type Counter = { readonly increment: Vector; readonly decrement: Vector };

export function counted(counter: Counter, op: keyof Counter, origin: Letter): Counter {
  return { ...counter, [op]: { ...counter[op], [origin]: (counter[op][origin] ?? 0) + 1 } };
}

/** Only its owner raises an entry, so the larger of two is the newer. */
export function mergeCounters(
  one: Counter,
  other: Counter,
  rule: (a: number, b: number) => number = Math.max,
): Counter {
  return {
    increment: combine(one.increment, other.increment, rule),
    decrement: combine(one.decrement, other.decrement, rule),
  };
}

export function counterValue({ increment, decrement }: Counter): number {
  const sum = (vector: Vector) => Object.values(vector).reduce((total, number) => total + number, 0);
  return sum(increment) - sum(decrement);
}
