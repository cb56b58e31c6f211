import type { Reaction } from '../statechart/machine.ts';

type Rule<State> = (state: State) => Reaction<State>;

/** Applies a further rule to an outcome, or several in turn, and collects the effects in order. */
export function andThen<State>(start: Reaction<State>, rules: Rule<State> | readonly Rule<State>[]): Reaction<State> {
  let state = start[0];
  const effects = [...start[1]];
  for (const rule of typeof rules === 'function' ? [rules] : rules) {
    const [next, more] = rule(state);
    state = next;
    for (const effect of more) effects.push(effect);
  }
  return [state, effects];
}
