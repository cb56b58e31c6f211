/** A run's fault map, which workers fill in row by row. */

import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { throttleToFrames } from '../../../scheduling/frame-loop.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { keepMap, knownMap } from '../../../story/map/fault-map.ts';
import type { MapFault } from '../../../story/map/map-figure.ts';
import type { FaultMap, MapRow } from '../../../story/map/map-rows.ts';
import { planMap } from '../../../story/map/plan.ts';
import { ask } from '../background/ask.ts';

export interface RunMap {
  readonly run: Simulation;
  readonly map: FaultMap;
}

const REDRAW_MS = 100;

/** undefined until the run has ended and its moments are known. `at` selects the chapter of a long run. */
export function useFaultMap(run: Simulation | undefined, fault: MapFault, at: TrueTime = 0): RunMap | undefined {
  return useDerived(run && run.status !== 'running' ? mapOf(run, fault, at) : undefined);
}

const mapOf = derived(async ({ signal, onPartial }: Job<RunMap>, run: Simulation, fault: MapFault, at: TrueTime) => {
  const plan = await schedule(planMap(run, fault, at), { signal, priority: 'high' });
  const known = knownMap(run, plan);
  if (known) return { run, map: known };
  let map: FaultMap = { ...plan, rows: plan.targets.map((target) => ({ target, samples: [], isDone: false })) };
  const show = () => onPartial({ run, map });
  const showSoon = throttleToFrames(show, () => REDRAW_MS);
  show();
  const rows = plan.targets.map(async (target, index) => {
    const onRow = (row: MapRow) => {
      map = { ...map, rows: map.rows.with(index, { ...row, target }) };
      showSoon();
    };
    onRow(await ask(run, 'mapRow', { plan, target }, { signal, onPartial: onRow }));
  });
  await Promise.all(rows);
  return { run, map: keepMap(run, map) };
});
