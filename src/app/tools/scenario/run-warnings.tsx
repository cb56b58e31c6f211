/** The warnings about a scenario's marks and plot, which need its whole run. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { loaded } from '../../../protocols/loading.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { markWarnings } from '../../../story/marks/mark-warnings.ts';
import { planPlot, plotWarnings } from '../../../story/plot/plot.ts';
import { PROTOCOL, SCENARIO } from '../../../story/plot/variants.ts';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { WarningList } from './warning-list.tsx';

export function RunWarnings() {
  const run = useWholeRun();
  return <WarningList warnings={useTask(run && [run], warningsOf, { priority: 'low' }).last?.value ?? []} />;
}

function* warningsOf(run: Simulation): Pieces<readonly Problem[]> {
  const { plot } = run.scenario;
  // Only the plot itself loads other protocols.
  const isChecked = plot && !plot.vary?.[PROTOCOL] && !plot.vary?.[SCENARIO];
  return [...(yield* markWarnings(run)), ...(isChecked ? plotWarnings(yield* planPlot(run, loaded)) : [])];
}
