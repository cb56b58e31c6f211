/** Holds places of a finished fault map against runs that are computed from the start. */
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import type { Fault } from '../../src/core/model/scenario.ts';
import { runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { draw } from '../../src/core/sim/randomness.ts';
import { kindOf } from '../../src/node/api/effects/verdict.ts';
import { compareRuns } from '../../src/story/effects/compare-runs.ts';
import { whyExcluded } from '../../src/story/excluded-fault.ts';
import { withFault } from '../../src/story/map/fault-map.ts';
import { timeAtShare } from '../../src/story/map/map-plan.ts';
import type { FaultMap } from '../../src/story/map/map-rows.ts';
import { faultAt, placesOf } from '../../src/story/map/places.ts';
import type { Place } from '../../src/story/map/sample-places.ts';
import { spansOf } from '../../src/story/map/spans.ts';
import { isSameEffect } from '../../src/story/map/trial-result.ts';

export function kindWith(run: Simulation, fault: Fault | undefined) {
  if (fault === undefined) return 'none';
  if (fault.kind === 'crash' && fault.until && run.scenario.model.process === 'crash-stop') return 'unknown';
  const scenario = withFault(run.scenario, fault);
  if (whyExcluded(scenario.faults.at(-1) ?? fault, run.scenario) !== undefined) return 'unknown';
  return kindOf(atOnce(compareRuns(runToEnd(scenario, run.protocol), run)).difference);
}

/** Places are spread evenly over the picture. `shown` is undefined where the map says that it tried nothing. */
export function randomPlaces(run: Simulation, map: FaultMap, count: number, seed: number) {
  return Array.from({ length: map.rows.length === 0 ? 0 : count }, (_, index) => {
    const address = `${run.protocol.id}/${map.fault}/${index}`;
    const { target, samples } = present(map.rows[Math.floor(draw(seed, address, 'row') * map.rows.length)], 'row');
    const at = Math.min(timeAtShare(map, draw(seed, address, 'time')), map.to - 1);
    const contains = ({ from, to }: Place) => from <= at && at < to;
    const fault = faultAt(map, target, at) ?? placesOf(run, map, target).find(contains)?.fault;
    const sample = spansOf(samples, map, isSameEffect).find(contains)?.samples[0];
    const shown = sample && kindOf(sample.difference);
    return { fault, shown, real: kindWith(run, fault) };
  });
}
