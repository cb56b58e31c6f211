/** Which edits are answered, and what an edited run is compared with. */

import { isSame } from '../../core/base/is-same.ts';
import { holdAt } from '../../core/hand/play.ts';
import type { Fault, Request, Scenario } from '../../core/model/scenario.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { isSameLine, writtenOf } from '../../core/sim/staging/written.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { disturbances, isAction, originOf } from '../origin.ts';

type Run = Pick<Simulation, 'scenario' | 'protocol'>;

/** The work that a user orders: requests of clients, and actions such as "Send to S2". */
export interface Orders {
  readonly requests: readonly Request[];
  /** Their indices among the faults. */
  readonly actions: readonly number[];
}

/** More time, moves by hand and the strokes of a drawing are not answered. */
export function isAnsweredEdit(run: Run, before: Scenario): boolean {
  const other = { ...run, scenario: before };
  return (
    changesSetup(run, before) || hasOrders(addedOrders(run, before)) || hasOrders(addedOrders(other, run.scenario))
  );
}

/** Whether the run has other faults or settings than `before`. A client that comes with its first request is neither. */
export function changesSetup(run: Run, before: Scenario): boolean {
  const { scenario } = run;
  const hasNewClient = addedOrders(run, before).requests.some(({ client }) => !before.clients.includes(client));
  if (!sameGlobalFields(hasNewClient ? { ...before, clients: scenario.clients } : before, scenario)) return true;
  // A new client is written into the partitions.
  const counts = (fault: Fault) => !isAction(run, fault) && !(hasNewClient && fault.kind === 'partition');
  const faultsIn = ({ faults }: Scenario) => faults.filter(counts).map(writtenOf);
  return !isSame(faultsIn(before), faultsIn(scenario));
}

/** The orders that `before` lacks. */
export function addedOrders(run: Run, before: Scenario): Orders {
  const { scenario } = run;
  const isOrder = (fault: Fault) =>
    fault.kind === 'trigger' && isAction(run, fault) && holdAt(scenario, fault.at) === undefined;
  const actions = scenario.faults.flatMap((fault, index) => (isOrder(fault) && !hasFault(before, fault) ? index : []));
  const known = new Set(before.workload.map(keyOf));
  return {
    requests: scenario.workload.filter((request) => !known.has(keyOf(request))),
    actions: isWordedSheet(scenario) ? [] : actions,
  };
}

export function hasOrders({ requests, actions }: Orders): boolean {
  return requests.length + actions.length > 0;
}

/** A repeating request stays the same one when more time makes it longer. */
function keyOf(request: Request): string {
  const { line, condition } = writtenOf(request);
  const { client, op, key, args, value, expected, via, when } = line;
  return JSON.stringify([client, op, key, args, value, expected, via, condition, 'at' in when ? when : when.every]);
}

/**
 * The run without the edit that followed `before`. If that changed faults or settings, both runs get the same orders.
 * undefined: the processes or settings of `before` do not allow that.
 */
export function drivenLike(run: Run, before: Scenario): Scenario | undefined {
  const normal = normalScenario(
    changesSetup(run, before) ? withOrdersOf(run, before) : withoutOrders(run, before),
    run.protocol,
  );
  return normal.ok ? normal.value : undefined;
}

function withOrdersOf(run: Run, before: Scenario): Scenario {
  const { duration, workload, faults } = run.scenario;
  const kept = before.faults.filter((fault) => !isAction(run, fault) || hasFault(run.scenario, fault));
  const actions = faults.filter((fault) => isAction(run, fault) && !hasFault(before, fault));
  return { ...before, duration, workload, faults: [...kept, ...actions] };
}

function withoutOrders(run: Run, before: Scenario): Scenario {
  const { scenario } = run;
  const added = addedOrders(run, before);
  const deleted = addedOrders({ ...run, scenario: before }, scenario);
  return {
    ...scenario,
    workload: [...scenario.workload.filter((request) => !added.requests.includes(request)), ...deleted.requests],
    faults: [
      ...scenario.faults.filter((_, index) => !added.actions.includes(index)),
      ...before.faults.filter((_, index) => deleted.actions.includes(index)),
    ],
  };
}

/** The indices of the faults that `before` lacks. Empty if it differs in more than that, or if they are only actions. */
export function addedFaults(run: Run, before: Scenario): readonly number[] {
  const { scenario } = run;
  const added = new Set(scenario.faults.keys());
  for (const fault of before.faults)
    if (!added.delete(scenario.faults.findIndex((one, index) => added.has(index) && isSameLine(one, fault)))) return [];
  const isSameWork = isSame(scenario.workload.map(writtenOf), before.workload.map(writtenOf));
  const disturbs = disturbances(run).some((index) => added.has(index));
  return disturbs && isSameWork && sameGlobalFields(scenario, before) ? [...added] : [];
}

/** The faults that a user has added to a gallery run; all, in any other run. */
export function ownDisturbances(run: Run): readonly number[] {
  return disturbances(run).filter((index) => originOf(run).ownFaults.includes(index));
}

export function hasFault({ faults }: Scenario, fault: Fault): boolean {
  return faults.some((one) => isSameLine(one, fault));
}

/** Whether a link to the run has an answer: it has faults of its own, or is an edit of a gallery run. */
export function differsFromGallery(run: Run): boolean {
  const { original, isEdited } = originOf(run);
  return ownDisturbances(run).length > 0 || (isEdited && original !== undefined && isAnsweredEdit(run, original));
}
