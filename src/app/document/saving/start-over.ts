import { undoMyChanges } from '#strings/pages.ts';
import { rewind, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { type Lineage, newLineage } from '../../../store/lineage.ts';
import { session } from '../session/session.ts';
import { workOf } from './edited.ts';

/**
 * Returns to `original`, but keeps the current marks and labels. The edited run stays saved in its own record. Pass
 * `originalLineage` if the edits went to a copy; otherwise a new lineage starts.
 */
export function startOver(original: Simulation, originalLineage?: Lineage): void {
  const { marks, labels } = session.getState().simulation.scenario;
  const restored =
    marks === original.scenario.marks && labels === original.scenario.labels
      ? original
      : rewind(original, {
          ...without(without(original.scenario, 'marks'), 'labels'),
          ...(marks && { marks }),
          ...(labels && { labels }),
        })[0];
  const lineage = originalLineage ?? newLineage();
  if (restored === original && originalLineage === undefined) workOf(lineage).scenario = original.scenario;
  session.revise(restored, undoMyChanges, { lineage, isReplaced: true });
}
