import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';

interface Leader {
  readonly process: ProcessId;
  readonly at: TrueTime;
}

/** The leader at `from`; of two, the one elected later. If there is none, the next one to be elected. */
export function nextLeader(simulation: Simulation, from: TrueTime): Leader | undefined {
  const { trace } = simulation;
  const { processes } = worldAt(simulation, from);
  const elections = trace
    .steps('role')
    .filter((id) => Object(trace.extra(id)).role === 'leader')
    .map((id) => ({ process: trace.lanes[trace.lane(id)] ?? '', at: trace.at(id) }));
  const leaders = processes.filter(({ status, snapshot }) => status !== 'crashed' && snapshot.value === 'leader');
  const current = elections.findLast(({ process, at }) => at <= from && leaders.some(({ id }) => id === process));
  return current === undefined ? elections.find(({ at }) => at > from) : { ...current, at: from };
}
