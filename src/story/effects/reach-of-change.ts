/** For a change that makes no result better or worse: does any process act differently at all? */
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { timeText } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { findDivergence } from '../../core/sim/trace/divergence.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventKind } from '../../core/sim/trace/trace-event.ts';

/** A loss is neither: a message that is lost in only one run has an arrival that differs. */
const INPUTS: readonly EventKind[] = ['receive', 'timer'];
const ACTS: readonly EventKind[] = ['send', 'step', 'invoke', 'respond'];
const MOST_NAMED = 3;

/** undefined: the runs differ only in the records of their faults. */
export function* tellReach(run: Simulation, without: Simulation): Pieces<string | undefined> {
  const found = yield* findDivergence(without, run);
  if (found === undefined) return undefined;
  const actors = new Set<string | undefined>();
  let first = Infinity;
  let hasOtherInput = false;
  const read = (trace: Trace, only: Uint8Array) => {
    for (let id = only.indexOf(1); id >= 0; id = only.indexOf(1, id + 1)) {
      hasOtherInput ||= INPUTS.includes(trace.kind(id));
      if (!ACTS.includes(trace.kind(id))) continue;
      actors.add(trace.lanes[trace.lane(id)]);
      first = Math.min(first, trace.at(id));
    }
  };
  read(run.trace, found.onlyNow);
  read(without.trace, found.onlyBefore);
  if (actors.size === 0) return hasOtherInput ? strings.nobodyReacts : undefined;
  const names = run.trace.lanes.filter((id) => actors.has(id));
  const isFew = names.length === actors.size && names.length <= MOST_NAMED;
  return isFew ? strings.detailsDifferAt(timeText(first), names) : strings.detailsDiffer(timeText(first));
}
