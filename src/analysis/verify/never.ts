/** A search reaches a situation by breaking the claim that it never occurs. */

import type { ProcessId } from '../../core/model/scenario.ts';
import { broken, undecided } from '../../core/sim/define/finding.ts';
import { isStated } from '../../core/sim/goal/goal.ts';
import { topicsOf } from '../../core/sim/goal/goal-situation.ts';
import { type GoalJudgement, type GoalMemory, goalJudge } from '../../core/sim/goal/judge-goal.ts';
import { fieldValue } from '../../core/sim/goal/names.ts';
import type { Monitor, Situation } from '../../core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Snapshot } from '../../core/sim/statechart/machine.ts';

export interface Checked extends Monitor {
  /** For a goal: all that it reads of a process. Its `afterStep` is called only when that has changed, or after an event of its own. */
  sees?(process: ProcessId, snapshot: Snapshot, isUp: boolean): unknown;
}

export function neverClaim(situation: Situation, protocol: ProtocolDefinition): Checked {
  const { id, title, on, start, goal, untimed } = situation;
  const common = { id, claim: title, type: 'safety', source: 'Lightcone' } as const;
  if (goal === undefined)
    return {
      ...common,
      ...(untimed && { untimed }),
      on,
      start,
      observe(memory, world, event) {
        const [next, events] = situation.observe(memory, world, event);
        return [next, events && broken(events, title)];
      },
    };
  const judge = goalJudge(goal, protocol);
  const found = ({ memory, isReached, unknown }: GoalJudgement) => {
    const doubt = goal.misfit ?? (unknown && `It asks for “${unknown}” where there is no such field.`);
    return [memory, isReached ? broken([], title) : doubt ? undecided(doubt) : undefined] as const;
  };
  return {
    ...common,
    on: topicsOf(goal),
    start: { latched: {} },
    observe: (memory: GoalMemory, world, event) => found(judge.observe(memory, world, event)),
    afterStep: (memory: GoalMemory, world) => found(judge.endStep(memory, world)),
    sees: (process, snapshot, isUp) =>
      [...(goal.reads.get(process) ?? [])].map((field) =>
        fieldValue({ protocol, cards: goal.cards }, process, snapshot, isUp, field),
      ),
  };
}

/** The goal, and situations in code. The lab's own may depend on the order of event ids, which a search does not keep. */
export function isDecidable(situation: Situation): boolean {
  return isStated(situation);
}

/** The situation that `id` names. A claim with the same id comes first, unless the scenario has a goal line. */
export function situationNamed(
  { situations, monitors }: ProtocolDefinition,
  id: string | undefined,
): Situation | undefined {
  return situations.find(
    (one) => one.id === id && (one.goal !== undefined || !monitors.some((claim) => claim.id === id)),
  );
}
