/** All views get verdicts and matches through this hook, so that none reveals more than another. */

import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { type Findings, findingsAt } from '../../../story/findings.ts';
import { asReported, type ShownClaim, shownClaims } from '../../../story/standing.ts';
import { useCursor, useSimulation } from './session.ts';
import { useVeil } from './veil.ts';

/** While the future is hidden, the findings end at the playhead. `live`: the run of `useLiveSimulation`. */
export function useFindings(live?: Simulation): Findings {
  const shown = useSimulation();
  const simulation = live ?? shown;
  const veiled = useVeil() !== undefined;
  const cursor = useCursor(veiled);
  return veiled ? findingsAt(simulation, cursor) : simulation;
}

/** The verdicts as they are shown. While a question is open, whether a claim applies could give the answer away. */
export function useClaims(): readonly ShownClaim[] {
  const simulation = useSimulation();
  const findings = useFindings();
  return findings === simulation ? shownClaims(simulation) : findings.verdicts.map(asReported);
}
