/** The moments of the runs that a run was edited from. Every position of a dragged fault has the same, so they are cached. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isWrittenAlike } from '../../core/sim/as-written.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { extraRun } from '../extra-run.ts';
import { originOf } from '../origin.ts';
import type { Moment } from './moment.ts';

/** All sentences of a run, and the moments among them. */
export interface Choice {
  readonly all: readonly Moment[];
  readonly chosen: readonly Moment[];
}

export type Choose = (run: Simulation) => Pieces<Choice>;

type Entry = readonly [Scenario, Choice];

/** Enough for two runs, each with its gallery run and four edits. */
const MAX_CACHED = 10;
const cache = new WeakMap<Simulation['protocol'], readonly Entry[]>();

/** undefined: that run cannot be computed. */
export function* earlierChoice(run: Simulation, scenario: Scenario, choose: Choose): Pieces<Choice | undefined> {
  let choice = cache.get(run.protocol)?.find(([one]) => isWrittenAlike(one, scenario))?.[1];
  if (choice === undefined) {
    const earlier = yield* extraRun(run, scenario);
    if (earlier === undefined) return undefined;
    choice = yield* choose(earlier);
  }
  keep(run, [scenario, choice]);
  return choice;
}

/** The page shows a gallery run before it is edited, so its edits need not compute it again. */
export function noteChoice(run: Simulation, choice: Choice): void {
  const { original } = originOf(run);
  if (original && run.status === 'finished' && isWrittenAlike(original, run.scenario)) keep(run, [original, choice]);
}

function keep({ protocol }: Simulation, entry: Entry): void {
  const others = cache.get(protocol)?.filter(([, choice]) => choice !== entry[1]) ?? [];
  cache.set(protocol, [entry, ...others].slice(0, MAX_CACHED));
}
