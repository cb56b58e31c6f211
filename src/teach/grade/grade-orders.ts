/** Tries an answer in every order of events that its task's `verify` allows. */

import { Search } from '../../analysis/verify/search.ts';
import { readyTask, type Task } from '../../analysis/verify/task.ts';
import { toScenario } from '../../analysis/verify/to-scenario.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';

export type Orders =
  /** `depth`: longer orders exist, and the task does not ask for them. */
  | { readonly kind: 'hold'; readonly states: number; readonly depth?: number }
  /** `scenario` plays a shortest order that breaks a claim. */
  | { readonly kind: 'broken'; readonly claim: string; readonly moves: number; readonly scenario: Scenario }
  /** The search reached its limit of `states`. Every order of up to `depth` moves holds. */
  | { readonly kind: 'stopped'; readonly states: number; readonly depth: number }
  | { readonly kind: 'refused'; readonly reason: string };

/** Whether the search leaves open if the answer is right. */
export function isUndecided(orders: Orders | undefined): boolean {
  return orders?.kind === 'stopped' || orders?.kind === 'refused';
}

/** Checks all safety claims of `protocol`. Yields the number of states so far. */
export function* gradeOrders(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  limits: Task['limits'],
): Generator<number, Orders> {
  const ready = readyTask({ scenario, protocol, claim: undefined, limits });
  if (!ready.ok) return { kind: 'refused', reason: ready.error };
  try {
    return yield* searchOrders(ready.value.task);
  } catch (error) {
    if (error instanceof NotVerifiable) return { kind: 'refused', reason: error.message };
    throw error;
  }
}

/** One worker, no clock, and the limit is asked after each state: the search ends at the same state everywhere. */
function* searchOrders({ scenario, protocol, limits }: Task): Generator<number, Orders> {
  const search = new Search(scenario, protocol, undefined, limits);
  let unplaced: string | undefined;
  for (;;) {
    const isOver = search.progress.status !== 'running';
    const found = isOver ? search.unfinished() : search.advance(1);
    if (found === undefined && isOver) break;
    const shown = found && toScenario(scenario, protocol, search.system, found);
    if (found !== undefined && shown !== undefined) {
      const { violation, actions } = found;
      return {
        kind: 'broken',
        claim: violation.claim,
        moves: actions.length,
        scenario: { ...shown, title: scenario.title },
      };
    }
    unplaced ??= found?.violation.claim;
    yield search.progress.states;
  }
  if (unplaced !== undefined)
    return { kind: 'refused', reason: `“${unplaced}” breaks in one order, but no run was found that shows it` };
  const [undecided] = search.remarks.undecided;
  if (undecided !== undefined) return { kind: 'refused', reason: `“${undecided[0]}” was not checked. ${undecided[1]}` };
  const { status, states, depth } = search.progress;
  if (status === 'complete') return { kind: 'hold', states };
  return depth >= limits.depth ? { kind: 'hold', states, depth } : { kind: 'stopped', states: limits.states, depth };
}
