/** The warnings about a scenario's text that only its run can give. */

import { atOnce } from '../../core/base/at-once.ts';
import type { Warn } from '../../core/scenario/text/exact-text.ts';
import { runToEnd, type Simulation } from '../../core/sim/engine/simulation.ts';
import { markWarnings } from '../../story/marks/mark-warnings.ts';
import { plotWarnings } from '../../story/plot/plot.ts';
import type { Opened } from './open-scenario.ts';
import { loadPlan } from './sweep-plan.ts';

export function warnOfMarks(run: Simulation, warn: Warn | undefined): void {
  if (warn) for (const warning of atOnce(markWarnings(run))) warn(warning);
}

/** Runs the scenario only if it has marks or a plot. */
export async function warnOfMarksAndPlot(opened: Opened, warn: Warn | undefined): Promise<void> {
  const { scenario, protocol } = opened;
  if (!warn || !(scenario.marks || scenario.plot)) return;
  const run = runToEnd(scenario, protocol);
  warnOfMarks(run, warn);
  if (scenario.plot) for (const warning of plotWarnings(await loadPlan(run))) warn(warning);
}
