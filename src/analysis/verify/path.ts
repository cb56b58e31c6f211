/** Reconstructs the path to a violation by re-executing it, since the search keeps only fingerprints. */

import type { Action } from './actions.ts';
import type { Violation } from './claims.ts';
import type { Expander, ViolatingStep } from './expander.ts';
import type { Step } from './system.ts';
import type { VisitedSet } from './visited-set.ts';

export interface Way {
  /** The choices made while the processes start. */
  readonly start: readonly number[];
  readonly actions: readonly Action[];
}

export interface Counterexample extends Way {
  readonly violation: Violation;
}

export function pathTo(
  expander: Expander,
  visited: VisitedSet,
  { parent, claim, message }: ViolatingStep,
): Counterexample {
  const states: number[] = [];
  for (let at = parent; at >= 0; at = visited.parentOf(at)) states.unshift(at);
  const reaches = (state: number | undefined) => (step: Step) => {
    if (state === undefined) return step.violation?.claim === claim;
    if (step.violation !== undefined) return false;
    expander.symmetry.fingerprint();
    const { low, high } = visited.states;
    return expander.symmetry.low === low[state] && expander.symmetry.high === high[state];
  };
  const start = findStart(expander, reaches(states.shift()));
  const violation = { claim, message };
  if (parent < 0) return { violation, start, actions: [] };
  const actions = [...states, undefined].map((state) => findAction(expander, reaches(state)));
  return { violation, start, actions };
}

function findStart({ system, origin }: Expander, matches: (step: Step) => boolean): readonly number[] {
  if (origin !== undefined) {
    origin(system);
    return [];
  }
  for (let start: readonly number[] | undefined = []; start !== undefined; start = system.nextAlternative())
    if (matches(system.begin(start))) return start;
  throw new Error('Lightcone bug: no start leads on');
}

function findAction({ system }: Expander, matches: (step: Step) => boolean): Action {
  const here = system.row.slice(0, system.size);
  for (const action of system.actions()) {
    let choices = action.choices;
    do {
      const taken = choices === undefined ? action : { ...action, choices };
      system.load(here);
      if (matches(system.act(taken))) return taken;
      choices = system.nextAlternative();
    } while (choices !== undefined);
  }
  throw new Error('Lightcone bug: no step leads on');
}
