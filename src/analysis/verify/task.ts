/** The input of a search. */

import { ok, type Result } from '../../core/base/result.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { DEFAULTS } from '../../core/scenario/defaults.ts';
import { exclusionsOf } from '../../core/scenario/validate/check-model.ts';
import { mayBeLate } from '../../core/sim/engine/service.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { checkVerifiable } from './needs-time.ts';
import type { Limits } from './search.ts';

export interface Task {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  /** It may also name the goal, or a situation in code. undefined selects all safety claims. */
  readonly claim: string | undefined;
  readonly limits: Limits;
}

export interface ReadyTask {
  readonly task: Task;
  /** The scenario with its own timing model. */
  readonly asked: Scenario;
  /** Sentences on what the absence of time leaves unchecked. */
  readonly withoutTime: readonly string[];
}

/**
 * Checks that the task can be verified. Resets its timing model, which could forbid the delays that a counterexample
 * needs.
 */
export function readyTask(task: Task): Result<ReadyTask, string> {
  const { scenario, protocol, claim, limits } = task;
  const verifiable = checkVerifiable(scenario, protocol, claim, limits.atEnd);
  if (!verifiable.ok) return verifiable;
  const { timing, gst, process, arrivals } = scenario.model;
  const { tail: _, ...network } = scenario.network;
  const isBounded = timing === 'synchronous' || gst !== undefined;
  return ok({
    task: { ...task, scenario: { ...scenario, network, model: { timing: DEFAULTS.model.timing, process } } },
    asked: scenario,
    withoutTime: [
      verifiable.value,
      isBounded ? 'The bound on delays is left aside: any message may be late.' : '',
      ...(mayBeLate(scenario) || arrivals
        ? ['Service times, full queues, long tails and random arrivals are left aside.']
        : []),
    ],
  });
}

/** Whether a run that a search has found needs delays that the model of the asked scenario excludes. */
export function leavesModel(found: Scenario, { asked, task }: ReadyTask): boolean {
  const endsBeforeBound = found.duration <= (asked.model.gst ?? 0);
  return !endsBeforeBound && exclusionsOf({ ...found, model: asked.model }, task.protocol).length > 0;
}
