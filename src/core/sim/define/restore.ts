/** Restores a process's state from stable storage. */
import type { ProcessInput } from '../statechart/machine.ts';

/** Creates the state before stored fields are restored. Implementations narrow the input to their own option types. */
export type Create<State> = (input: ProcessInput<never, never>) => State;

/**
 * Stored fields replace state fields of the same name. `create` must read any other stored data from `input.stable`.
 */
export function restore<State extends object>(create: Create<State>, input: ProcessInput): State {
  const state = create(input as ProcessInput<never, never>); // the input comes from the same protocol
  const stored = Object.entries(input.stable ?? {}).filter(([field]) => Object.hasOwn(state, field));
  return stored.length === 0 ? state : { ...state, ...Object.fromEntries(stored) };
}
