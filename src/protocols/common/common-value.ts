/** For a sentence about all processes, whose options may differ. */

/** The value that all have, or undefined if they differ. */
export function commonValue<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
