import { undoMyChanges } from '#strings/pages.ts';
import { rewind, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { type Lineage, newLineage } from '../../../store/lineage.ts';
import { session } from '../session/session.ts';
import { workOf } from './edited.ts';

/**
 * Returns to `original`, with the marks and labels that were chosen since. The edits stay in their record. `own`: the lineage of
 * the original, if the edits went to a copy.
 */
export function startOver(original: Simulation, own?: Lineage): void {
  const { marks, labels } = session.getState().simulation.scenario;
  const restored =
    marks === original.scenario.marks && labels === original.scenario.labels
      ? original
      : rewind(original, {
          ...without(without(original.scenario, 'marks'), 'labels'),
          ...(marks && { marks }),
          ...(labels && { labels }),
        })[0];
  const lineage = own ?? newLineage();
  if (restored === original && own === undefined) workOf(lineage).scenario = original.scenario;
  session.revise(restored, undoMyChanges, { lineage, isReplaced: true });
}
