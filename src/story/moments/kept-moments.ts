/**
 * An edit keeps the moments before it: they are those of the run without the edit. That run is derived from the
 * scenario, not from the undo history, so a link has the same moments as the page that made it.
 */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Request, Scenario, TrueTime } from '../../core/model/scenario.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { withoutFaults } from '../extra-run.ts';
import { originOf } from '../origin.ts';
import { type Choose, earlierChoice } from './earlier-choice.ts';
import { groupOf } from './fault-occurrences.ts';
import type { Moment } from './moment.ts';

export interface KeptMoments {
  /** The choice of moments is fixed before this time. */
  readonly until: TrueTime;
  readonly times: readonly TrueTime[];
}

export const NONE_KEPT: KeptMoments = { until: 0, times: [] };

/** Each edit costs one more run. The edits from this one on count as one. */
const MAX_EDITS = 4;

export function* keptMoments(run: Simulation, all: readonly Moment[], choose: Choose): Pieces<KeptMoments> {
  const [scenario, editAt = 0] = beforeLastEdit(run, all) ?? [];
  if (scenario === undefined || all.every(({ at }) => at >= editAt)) return NONE_KEPT;
  const before = yield* earlierChoice(run, scenario, choose);
  if (before === undefined) return NONE_KEPT;
  const until = Math.min(editAt, firstChange(all, before.all), firstChange(before.all, all));
  return { until, times: before.chosen.flatMap(({ at }) => (at < until ? at : [])) };
}

/** The scenario without the user's latest lines, and their time. If there are none, the gallery's and its end. */
function beforeLastEdit(run: Simulation, all: readonly Moment[]): readonly [Scenario, TrueTime] | undefined {
  const { scenario } = run;
  const { ownFaults, ownRequests, original, isEdited } = originOf(run);
  // Many like faults, which are told together, count as the run's setting and not as edits.
  const edits = ownFaults.filter((index) => groupOf(run, index).length === 1);
  const ownIn = ({ faults = [] }: Moment) => faults.filter((index) => edits.includes(index));
  const times = new Set([...all.flatMap((one) => ownIn(one).map(() => one.at)), ...ownRequests.map(startOf)]);
  const at = [...times]
    .sort((a, b) => a - b)
    .slice(0, MAX_EDITS)
    .at(-1);
  if (at !== undefined) {
    const faults = all.flatMap((one) => (one.at >= at ? ownIn(one) : []));
    const workload = scenario.workload.filter((one) => !ownRequests.includes(one) || startOf(one) < at);
    return [{ ...withoutFaults(scenario, faults), workload }, at];
  }
  if (original === undefined || !sameGlobalFields(original, scenario)) return undefined;
  return isEdited || scenario.duration > original.duration ? [original, original.duration] : undefined;
}

function startOf({ when }: Request): TrueTime {
  return 'at' in when ? when.at : when.from;
}

function firstChange(sentences: readonly Moment[], others: readonly Moment[]): TrueTime {
  const changed = sentences.find(({ at, title }, index) => at !== others[index]?.at || title !== others[index]?.title);
  return changed?.at ?? Infinity;
}
