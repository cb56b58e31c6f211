/** What the fault track leaves out while the future is hidden. */

import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { originOf } from '../../../story/origin.ts';
import type { HiddenPart } from '../../../views/timeline/fault-track/fault-clip.tsx';

/** The user's own faults stay, so that they can be dragged. Those of a gallery run appear as the playhead gets there. */
export function hiddenParts(
  run: Simulation,
  placed: readonly Fault[],
  cursor: TrueTime,
): readonly (HiddenPart | undefined)[] {
  const own = new Set(originOf(run).ownFaults);
  return placed.map((fault, index) => {
    if (own.has(index)) return fault.at > cursor && fault.staged ? 'target' : undefined;
    if (fault.at > cursor) return 'all';
    return 'until' in fault && (fault.until ?? 0) > cursor ? 'end' : undefined;
  });
}
