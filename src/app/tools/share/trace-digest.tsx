/** The hash of the whole run. It appears when it has been computed. */

import * as strings from '#strings/export.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { hashSteps } from '../../../core/sim/trace-json.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import styles from '../../../views/ui/controls.module.css';
import { useWholeRun } from './use-whole-run.ts';

function* digestOf(run: Simulation | undefined): Pieces<string | undefined> {
  return run && (yield* hashSteps(run.trace));
}

export function TraceDigest() {
  const simulation = useWholeRun();
  const computed = useTask(simulation, digestOf, { priority: 'low' });
  const digest = computed?.input === simulation ? computed?.value : undefined;
  return (
    <span className={styles.value} data-testid="hash">
      {digest ?? strings.computing}
    </span>
  );
}
