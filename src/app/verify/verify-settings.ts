/** The settings of the "Every order" form, and the scenario that is built from them. */

import { namesOf } from '../../core/scenario/cast.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { withFittingOptions } from '../../core/scenario/option-fit.ts';
import { Requests } from '../../core/sim/engine/requests.ts';
import type { Flaw } from '../../core/sim/protocol/syntax.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Request, Scenario } from '../../core/sim/scenario.ts';

/** Three processes usually show the same failures as five, with a thousandth of the states. */
const DEFAULT_PROCESSES = 3;
/** A longer workload defaults to its first operation only, because each operation multiplies the states. */
const FEW_OPERATIONS = 3;
const MAX_OPERATIONS = 100;

const COUNTED = ['processes', 'operations', 'timeouts', 'crashes', 'duplicates', 'losses'] as const;

export interface Settings extends Readonly<Record<(typeof COUNTED)[number] | 'seconds', number>> {
  readonly claim: string;
  readonly atEnd: boolean;
  readonly flaw: Flaw | undefined;
}

export function defaultSettings(scenario: Scenario, { named }: ProtocolDefinition): Settings {
  const count = operationsOf(scenario);
  const { length } = scenario.processes;
  return {
    ...{ claim: '', atEnd: false, flaw: undefined, timeouts: 2, crashes: 0, duplicates: 0, losses: 0, seconds: 60 },
    // If processes have distinct roles, keep them all.
    processes: named === undefined ? Math.min(length, DEFAULT_PROCESSES) : length,
    operations: count > FEW_OPERATIONS ? 1 : count,
  };
}

/** Whether two settings are equal apart from the time limit. */
export function isSameSearch(one: Settings, other: Settings): boolean {
  return ([...COUNTED, 'claim', 'flaw', 'atEnd'] as const).every((name) => one[name] === other[name]);
}

/** The number of operations in the workload, up to `MAX_OPERATIONS`. */
export function operationsOf(scenario: Scenario): number {
  const requests = new Requests(scenario);
  let count = 0;
  while (count < MAX_OPERATIONS && requests.get(count) !== undefined) count += 1;
  return count;
}

/** The most operations that the form allows. If clients can write, extra writes are generated. */
export function maxOperations(scenario: Scenario, { operations }: ProtocolDefinition): number {
  return scenario.clients.length > 0 && operations.includes('write') ? MAX_OPERATIONS : operationsOf(scenario);
}

/** Changing the number of processes drops per-process options and initial state. */
export function scenarioToVerify(base: Scenario, protocol: ProtocolDefinition, settings: Settings): Scenario {
  const { flaw, processes, operations } = settings;
  const { clients, duration } = base;
  const writes = Array.from(
    { length: operations - operationsOf(base) },
    (_, index): Request => ({
      client: clients[index % clients.length] ?? '',
      op: 'write',
      key: 'x',
      value: `v${index + 1}`,
      when: { at: duration },
    }),
  );
  const processIds = processes === base.processes.length ? base.processes : namesOf(processes, protocol);
  // The search uses only these faults: to fire `trigger` timers, to crash clients, and to start as the scenario does.
  const faults = base.faults.filter(
    (fault) =>
      (fault.kind === 'trigger' || fault.kind === 'crash' || fault.kind === 'pause') &&
      normalScenario({ ...base, processes: processIds, initial: {}, processOptions: {}, faults: [fault] }, protocol).ok,
  );
  const scenario = {
    ...{ ...base, faults, title: '', notes: '', workload: [...base.workload, ...writes] },
    flaws: flaw === undefined ? base.flaws : [...new Set([...base.flaws, flaw.id])],
    ...(processes === base.processes.length ? {} : { processes: processIds, initial: {}, processOptions: {} }),
  };
  return withFittingOptions(scenario, protocol);
}
