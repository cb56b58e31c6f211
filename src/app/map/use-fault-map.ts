/** A run's fault map, which workers fill in row by row. It is dropped when the run changes. */
import { useEffect, useMemo, useState } from 'react';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { throttleToFrames } from '../../scheduling/frame-loop.ts';
import { useTask } from '../../scheduling/use-task.ts';
import { type FaultMap, isFinished, keepMap, knownMap, type MapRow } from '../../story/map/fault-map.ts';
import type { MapFault } from '../../story/map/map-figure.ts';
import { type MapPlan, planMap } from '../../story/map/plan.ts';
import { ask } from '../worker/ask.ts';

export interface RunMap {
  readonly run: Simulation;
  readonly map: FaultMap;
}

const REDRAW_MS = 100;

/** undefined until the run has ended and its moments are known. `at` selects the chapter of a long run. */
export function useFaultMap(given: Simulation | undefined, fault: MapFault, at: TrueTime = 0): RunMap | undefined {
  const run = given?.status === 'running' ? undefined : given;
  const wanted = useMemo(() => run && ([run, fault, at] as const), [run, fault, at]);
  const planned = useTask(wanted, function* (input) {
    return input && (yield* planMap(...input));
  });
  const plan = planned?.input === wanted ? planned?.value : undefined;
  const [filled, setFilled] = useState<FaultMap>();
  const [failure, setFailure] = useState<{ readonly error: unknown }>();
  useEffect(() => {
    if (!run || !plan || knownMap(run, plan)) return;
    const controller = new AbortController();
    const { signal } = controller;
    fill(run, plan, signal, setFilled).catch((error) => signal.aborted || setFailure({ error }));
    return () => controller.abort();
  }, [run, plan]);
  if (failure) throw failure.error;
  return useMemo(
    () => run && plan && { run, map: filled?.targets === plan.targets ? filled : (knownMap(run, plan) ?? blank(plan)) },
    [run, plan, filled],
  );
}

function blank(plan: MapPlan): FaultMap {
  return { ...plan, rows: plan.targets.map((target) => ({ target, samples: [], isDone: false })) };
}

async function fill(run: Simulation, plan: MapPlan, signal: AbortSignal, show: (map: FaultMap) => void): Promise<void> {
  let map = blank(plan);
  const showSoon = throttleToFrames(
    () => signal.aborted || show(map),
    () => (isFinished(map) ? 0 : REDRAW_MS),
  );
  const rows = plan.targets.map(async (target, index) => {
    const onPartial = (row: MapRow) => {
      map = { ...map, rows: map.rows.with(index, { ...row, target }) };
      showSoon();
    };
    onPartial(await ask(run, 'mapRow', { plan, target }, { signal, onPartial }));
  });
  await Promise.all(rows);
  keepMap(run, map);
}
