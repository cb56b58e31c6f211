import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import { faultEffects } from '../model/effects/fault-effects.ts';
import { allMoments } from '../model/moments.ts';
import { withNames } from '../model/names.ts';
import { outcomeOf } from '../model/outcome.ts';
import { runTitle } from '../model/title.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { Explanation } from './types.ts';

/** The story of a run that has ended, in the names of its picture. */
export function explainRun(run: Simulation): Explanation {
  const { result, text } = present(outcomeOf(run), 'outcome');
  return {
    title: runTitle(run.scenario, run.protocol),
    moments: atOnce(allMoments(run)).map(({ at, title, text, faults = [] }) => ({
      at,
      title: withNames(run, title),
      text: withNames(run, text),
      faults,
    })),
    outcome: { result, text: withNames(run, text) },
    effects: atOnce(faultEffects(run)).map((effect) => ({ ...effect, text: withNames(run, effect.text) })),
  };
}
