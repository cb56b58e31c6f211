/** Converts a path into the moves of a run by hand: under a `hold`, step k happens at time k × `step`. */
import { present } from '../../core/base/assert.ts';
import type { Fault, Micros, Request, Scenario } from '../../core/model/scenario.ts';
import type { Way } from './path.ts';
import type { System } from './system.ts';
import { Walk } from './walk.ts';

/** The result of re-executing a path. Times are step numbers. */
export interface Replay {
  readonly steps: number;
  readonly faults: readonly Fault[];
  readonly workload: readonly Request[];
  readonly picked: System['picked'];
}

export function replay(system: System, { start, actions }: Way): Replay {
  const { processes } = system;
  const walk = new Walk(system, start);
  const faults: Fault[] = system.openingFaults.map((fault) =>
    fault.kind === 'trigger' ? fault : { kind: fault.kind, process: fault.process, at: 0 },
  );
  const workload: Request[] = [];
  for (const [index, action] of actions.entries()) {
    const at = index + 1;
    const move = walk.moveOf(action);
    if (action.kind === 'ask') {
      const next = processes.nextOperation(system.localAt(action.lane));
      const { at: _, ...operation } = present(processes.requests.get(next), 'operation');
      workload.push({ ...operation, when: { at } });
    } else if (action.kind === 'restart' && system.localAt(action.lane).up) {
      const process = present(processes.lanes[action.lane], 'process');
      const pause = faults.findLastIndex((fault) => fault.kind === 'pause' && fault.process === process);
      faults[pause] = { kind: 'pause', process, at: 0, until: at };
    } else if (move?.kind === 'lose' && action.kind === 'miss' && !system.isReliable) {
      // A datagram that is delivered to a crashed receiver is lost there.
      faults.push({ ...move, kind: 'deliver', at });
    } else if (move !== undefined && move.kind !== 'ask') faults.push({ ...move, at });
    walk.act(action);
  }
  return { steps: actions.length, faults, workload, picked: walk.picked };
}

export function schedule(way: Replay, step: Micros): Pick<Scenario, 'faults' | 'workload' | 'duration'> {
  const faults = way.faults.map((fault) => ({
    ...fault,
    at: fault.at * step,
    ...('until' in fault && fault.until !== undefined ? { until: fault.until * step } : {}),
  }));
  const workload = way.workload.map((request) => ({
    ...request,
    when: { at: ('at' in request.when ? request.when.at : 0) * step },
  }));
  return { faults: [{ kind: 'hold', at: 0 }, ...faults], workload, duration: (way.steps + 1) * step };
}
