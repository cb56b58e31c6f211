import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { faultEffects } from '../../story/effects/fault-effects.ts';
import { allMoments } from '../../story/moments/moments.ts';
import { withNames } from '../../story/names.ts';
import { outcomeOf } from '../../story/outcome/outcome.ts';
import { runTitle } from '../../story/title.ts';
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
