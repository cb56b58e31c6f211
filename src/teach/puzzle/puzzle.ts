/**
 * A puzzle: a scenario that is played by hand from its start, a goal or a claim to break, and a budget
 * (docs/puzzles.md).
 */

import type { Budget } from '../../analysis/verify/actions.ts';
import { checkVerifiable } from '../../analysis/verify/needs-time.ts';
import { isDecidable } from '../../analysis/verify/never.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { holdAt, STEP, takeOver } from '../../core/hand/play.ts';
import { withRoomForMove } from '../../core/hand/room-for-moves.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { hasStagedWork } from '../../core/sim/as-written.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { plannedTimeOf } from '../../core/sim/staging/written.ts';

export interface Puzzle {
  /** The scenario before the first move. It has a hold at time 0, so all operations wait. */
  readonly start: Scenario;
  readonly protocol: ProtocolDefinition;
  /** The id of the claim to break. A goal is represented as the claim "the goal is never reached". */
  readonly breaks: string;
  readonly budget: Budget;
}

/** Moves that are already in `scenario` are not part of the puzzle. */
export function puzzleOf(
  { scenario, protocol }: { readonly scenario: Scenario; readonly protocol: ProtocolDefinition },
  { breaks = GOAL, ...budget }: Budget & { readonly breaks?: string },
): Result<Puzzle, string> {
  const situations = protocol.situations.filter(isDecidable);
  if (breaks === GOAL && ![...situations, ...protocol.monitors].some(({ id }) => id === GOAL))
    return fail('Without a goal line, puzzle.breaks names the claim to break');
  const verifiable = checkVerifiable(scenario, { ...protocol, situations }, breaks);
  if (!verifiable.ok) return verifiable;
  const start = holdAt(scenario, 0) === undefined ? takeOver(scenario, 0) : withRoomForMove(scenario, 0, 0);
  if (hasStagedWork(start))
    return fail('In a puzzle the player starts each request and trigger: give them no condition and no role');
  const times = [...start.faults, ...start.workload].flatMap((line) => plannedTimeOf(line) ?? []);
  if (times.filter((at) => at < STEP).length > 1)
    return fail('A puzzle begins with its hold alone: move the other lines from time 0 to a later time');
  return ok({ start, protocol, breaks, budget });
}
