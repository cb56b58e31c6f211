/** Tells the kernel when a step has met a limit of the lab, and so has not done what its rules say. */

export type Overflow = 'number' | 'flood';

/** Mutable, because the limit is met deep inside a pure handler. Only `overflowIn` reads it. */
let met: Overflow | undefined;

export function overflowIn<Input>(act: (input: Input) => void, input: Input): Overflow | undefined {
  met = undefined;
  act(input);
  return met;
}

export function noteOverflow(kind: Overflow): void {
  met ??= kind;
}

/** Keeps a number within ±`largest`, where that bound is the lab's and not the algorithm's. */
export function capped(value: number, largest = Number.MAX_SAFE_INTEGER): number {
  if (Math.abs(value) > largest) noteOverflow('number');
  return Math.max(-largest, Math.min(value, largest));
}
