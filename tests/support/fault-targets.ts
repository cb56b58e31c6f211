/** What a run's faults hit, in words that do not depend on the seed or the delay. */

import type { Scenario } from '../../src/core/model/scenario.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { processesIn } from '../../src/core/sim/staging/lines.ts';

const DELAY_FACTORS = [1, 0.5, 1.5];

/** The scenario with each of `count` seeds from `first` on, and in turn with the same, shorter and longer delays. */
export function variantsOf(scenario: Scenario, first: number, count: number): Scenario[] {
  return Array.from({ length: count }, (_, index) => {
    const delay = scenario.network.delay.map((end) => Math.round(end * DELAY_FACTORS[index % DELAY_FACTORS.length]));
    return { ...scenario, seed: first + index, network: { ...scenario.network, delay } };
  });
}

/** For each fault: the kind of its message, or the roles of its processes just before it, or `moot`. */
export function targetsOf(run: Simulation): string[] {
  const { scenario, trace, protocol } = run;
  const moot = eventsOfKind(trace, 'moot').map((id) => trace.subject(id));
  return scenario.faults.map((fault, index) => {
    if (moot.includes(index) || fault.at > scenario.duration) return 'moot';
    if ('message' in fault) {
      const send = eventsOfKind(trace, 'send').find((id) => trace.address(id) === fault.message);
      return send === undefined ? 'moot' : trace.word(send);
    }
    const { processes } = worldAt(run, Math.max(fault.at - 1, 0));
    const roleOf = (id: string) => {
      const process = processes[scenario.processes.indexOf(id)];
      return process ? protocol.describe(process.snapshot).role : id;
    };
    const groups = 'groups' in fault ? fault.groups : processesIn(fault).map((id) => [id]);
    return groups.map((group) => group.map(roleOf).sort().join(',')).join('/');
  });
}
