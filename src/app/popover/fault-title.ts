import { withNames } from '../../model/names.ts';
import { describeFault } from '../../scenario/describe.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { Fault } from '../../sim/scenario.ts';
import { promptTitles } from '../../views/timeline/fault-label.ts';

/** A prompt is titled like its button, because users do not think of it as a fault. */
export function titleOf({ protocol, scenario }: Pick<Simulation, 'protocol' | 'scenario'>, fault: Fault): string {
  const action = fault.kind === 'trigger' ? promptTitles(protocol, scenario)(fault.process, fault.timer) : undefined;
  return action ?? withNames({ protocol, scenario }, describeFault(fault));
}
