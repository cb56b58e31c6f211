import type { Fault } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { faultLabels } from '../../../story/faults/fault-label.ts';

/** The words on the fault's clip. */
export function titleOf({ protocol, scenario }: Pick<Simulation, 'protocol' | 'scenario'>, fault: Fault): string {
  return faultLabels(protocol, scenario)(fault);
}
