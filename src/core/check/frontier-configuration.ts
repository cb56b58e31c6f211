/** A configuration of the online linearizability check (`frontier.ts`), and the dominance relation between two. */
import type { State } from './register.ts';

/** The states that a pending read or cas may have observed since its invocation. */
export interface ReadView {
  readonly operation: number;
  readonly states: readonly State[];
  /**
   * The points since then just before a blind write. An abandoned write can be inserted there without any other effect.
   */
  readonly gaps: readonly Gap[];
}

interface Gap {
  /** The write that ends the gap. */
  readonly write: number;
  /** The last operation invoked by then. */
  readonly invoked: number;
}

/** The result of one possible order of the history so far. */
export interface Configuration {
  readonly state: State;
  /** Pending operations that have taken effect, ascending. */
  readonly done: readonly number[];
  /**
   * Pending writes that may have taken effect and been overwritten unseen. Used only while all pending operations are
   * writes.
   */
  readonly covered: readonly number[];
  /** Abandoned operations that have taken effect, ascending. */
  readonly used: readonly number[];
  readonly views: readonly ReadView[];
}

/** Whether `a` dominates `b`: it has used no more operations, and its reads can observe at least as much. */
export function dominates(a: Configuration, b: Configuration): boolean {
  const mayBeDone = (operation: number) => a.done.includes(operation) || a.covered.includes(operation);
  return (
    a.done.every((operation) => b.done.includes(operation)) &&
    b.done.every(mayBeDone) &&
    b.covered.every(mayBeDone) &&
    a.used.every((operation) => b.used.includes(operation)) &&
    b.views.every((view, index) => isWithin(view, a.views[index]))
  );
}

function isWithin({ states, gaps }: ReadView, other: ReadView | undefined): boolean {
  return (
    states.every((state) => other?.states.includes(state)) &&
    gaps.every(({ write, invoked }) => other?.gaps.some((gap) => gap.write === write && gap.invoked >= invoked))
  );
}

/** Ignores the order of states and gaps. Otherwise seven concurrent writes would give 5,040 configurations. */
export function keyOf({ state, done, used, views }: Configuration): string {
  return JSON.stringify([
    state,
    done,
    used,
    views.map(({ operation, states, gaps }) => [
      operation,
      [...states].sort(),
      gaps.toSorted((a, b) => a.write - b.write),
    ]),
  ]);
}
