import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { broker } from '../../../src/protocols/kafka/algorithm/broker.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';

export function replicasOf(run: Simulation, at = run.scenario.duration) {
  return statesIn(broker, worldAt(run, at));
}

/** Each broker's log, as values with their epochs: `a0 b1`. */
export function logsOf(run: Simulation, at?: number): string[] {
  return replicasOf(run, at).map(({ log }) =>
    log
      .slice(0)
      .map(({ value, epoch }) => `${value}${epoch}`)
      .join(' '),
  );
}
