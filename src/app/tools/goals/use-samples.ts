/** A hook that collects a scenario's samples in the background. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { Scenario } from '../../../core/model/scenario.ts';
import { asWritten } from '../../../core/sim/as-written.ts';
import { withoutGoal } from '../../../core/sim/goal/goal-situation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { ignoreAbort, schedule } from '../../../scheduling/scheduler.ts';
import { collectSamples, NO_SAMPLES, type Samples } from './samples.ts';

/** The editors' own changes, to the goal and the initial state, do not start it again. */
export function useSamples({ goal: _, ...scenario }: Scenario, given: ProtocolDefinition): Samples {
  const [samples, setSamples] = useState(NO_SAMPLES);
  const protocol = withoutGoal(given);
  const key = JSON.stringify([protocol.id, scenario.processes, scenario.clients, asWritten(scenario).workload]);
  const collect = useEffectEvent(() => collectSamples(scenario, protocol));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the scenario
  useEffect(() => {
    const controller = new AbortController();
    schedule(collect(), { priority: 'high', signal: controller.signal }).then(setSamples, ignoreAbort);
    return () => controller.abort();
  }, [key]);
  return samples;
}
