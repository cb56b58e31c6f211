/** One way in which things can stand with a key whose history grows (`frontier.ts`), and how two of them compare. */
import type { State } from './register.ts';

/** What a pending read or cas may have found: the states since it was invoked. */
export interface Glimpse {
  readonly operation: number;
  readonly states: readonly State[];
  /** The moments since then right before a blind write, where an abandoned write would have left no other trace. */
  readonly gaps: readonly Gap[];
}

interface Gap {
  /** The write that covers it. */
  readonly write: number;
  /** The last call that had been invoked by then. */
  readonly invoked: number;
}

/** One way in which things can stand. */
export interface Configuration {
  readonly state: State;
  /** Pending calls that took effect already, ascending. */
  readonly done: readonly number[];
  /** Pending writes that may have taken effect too, unseen. Only where all under way write. */
  readonly covered: readonly number[];
  /** Abandoned calls that took effect, ascending. */
  readonly used: readonly number[];
  readonly glimpses: readonly Glimpse[];
}

/** Whether whatever can follow `b` can follow `a` too: fewer calls used up, and nothing less to be found by reads. */
export function isAsGood(a: Configuration, b: Configuration): boolean {
  const mayBeDone = (operation: number) => a.done.includes(operation) || a.covered.includes(operation);
  return (
    a.done.every((operation) => b.done.includes(operation)) &&
    b.done.every(mayBeDone) &&
    b.covered.every(mayBeDone) &&
    a.used.every((operation) => b.used.includes(operation)) &&
    b.glimpses.every((glimpse, place) => isWithin(glimpse, a.glimpses[place]))
  );
}

function isWithin({ states, gaps }: Glimpse, other: Glimpse | undefined): boolean {
  return (
    states.every((state) => other?.states.includes(state)) &&
    gaps.every(({ write, invoked }) => other?.gaps.some((gap) => gap.write === write && gap.invoked >= invoked))
  );
}

/** Without the order of states and gaps, which decides nothing: else seven writes under way are 5,040 configurations. */
export function keyOf({ state, done, used, glimpses }: Configuration): string {
  return JSON.stringify([
    state,
    done,
    used,
    glimpses.map(({ operation, states, gaps }) => [
      operation,
      [...states].sort(),
      gaps.toSorted((a, b) => a.write - b.write),
    ]),
  ]);
}
