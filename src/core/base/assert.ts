/** Throws on a condition that only a bug can cause. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(`Lightcone bug: ${message}`);
}

/** For the `default` of a switch over a union: a missing case becomes a compile error. */
export function unreachable(value: never): never {
  throw new Error(`Lightcone bug: unexpected ${JSON.stringify(value)}`);
}

/** Asserts that a value is neither null nor undefined, and returns it. */
export function present<Value>(value: Value | undefined | null, what: string): Value {
  if (value === undefined || value === null) throw new Error(`Lightcone bug: no ${what}`);
  return value;
}
