/**
 * Where a player stands. The model that `verify` searches is the referee: a move is allowed if it is one of its actions.
 * So what a search says about the shortest solution is true of the game.
 */

import { type Action, USED } from '../../analysis/verify/actions.ts';
import { ReadSetGrew } from '../../analysis/verify/judge.ts';
import { System } from '../../analysis/verify/system.ts';
import { shows } from '../../analysis/verify/to-scenario.ts';
import { Walk } from '../../analysis/verify/walk.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Move, Offer } from '../../core/hand/offers.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import { keyOf, type Moves, runOf } from './moves.ts';
import type { Puzzle } from './puzzle.ts';

export type Resource = keyof typeof USED;

export interface Position {
  /** `refused`: the move after `moves` is not allowed. Moves after that, or after a solution, do not count. */
  readonly status: 'open' | 'solved' | 'refused';
  readonly moves: readonly Move[];
  /** The moves that are allowed now. */
  readonly next: readonly Move[];
  /** For each resource that the puzzle has. */
  readonly left: readonly (readonly [Resource, number])[];
}

export function positionAfter(puzzle: Puzzle, moves: Moves): Result<Position, string> {
  try {
    const system = new System(modelOf(puzzle), puzzle.protocol, puzzle.breaks, puzzle.budget);
    const { walk, made } = follow(system, moves);
    const left = (Object.keys(USED) as Resource[])
      .filter((resource) => system.budget[resource] > 0)
      .map((resource) => [resource, system.budget[resource] - (system.used[USED[resource]] ?? 0)] as const);
    if (walk.violation !== undefined)
      return shows(runOf(puzzle, made), puzzle.breaks)
        ? ok({ status: 'solved', moves: made, next: [], left })
        : fail('These moves reach the goal only while clocks stand still, and a move takes 1 ms');
    if (made.length < moves.length) return ok({ status: 'refused', moves: made, next: [], left });
    return ok({ status: 'open', moves: made, next: allowed(walk).flatMap((one) => walk.moveOf(one) ?? []), left });
  } catch (error) {
    if (error instanceof ReadSetGrew) return positionAfter(puzzle, moves);
    if (error instanceof NotVerifiable) return fail(error.message);
    throw error;
  }
}

/** Of the lines that wait behind the hold, the model needs only the operations and the triggers. */
export function modelOf({ start }: Puzzle): Scenario {
  return { ...start, faults: start.faults.filter(({ kind }) => kind === 'trigger') };
}

/** Makes the moves from the start, up to the goal or to the first that is not allowed. */
export function follow(system: System, moves: Moves): { readonly walk: Walk; readonly made: readonly Move[] } {
  const walk = new Walk(system);
  const made: Move[] = [];
  for (const move of moves) {
    if (move === undefined || walk.violation !== undefined) break;
    const action = allowed(walk).find((one) => keyOf(walk.moveOf(one) ?? move) === keyOf(move));
    if (action === undefined) break;
    walk.act(action);
    made.push(move);
  }
  // The search tries every result of `pick`, but a player could not choose among them.
  if (walk.picked.length > 0) throw new NotVerifiable('A puzzle leaves nothing to chance: its code must not call pick');
  return { walk, made };
}

/** The search loses no message where leaving it in flight does the same. A player may, as far as the budget goes. */
function allowed(walk: Walk): readonly Action[] {
  const { inOrder, countsMessages, used, budget } = walk.system;
  const mayLose = !inOrder && !countsMessages && (used[USED.losses] ?? 0) < budget.losses;
  return walk
    .actions()
    .flatMap((action) =>
      mayLose && action.kind === 'deliver' && !action.keepsCopy ? [action, { ...action, kind: 'lose' }] : [action],
    );
}

/** The offers of a run by hand, with only the moves that the position allows. Messages that must wait stay listed. */
export function offersWithin({ next }: Position, offers: readonly Offer[]): readonly Offer[] {
  const keys = new Set(next.map(keyOf));
  return offers.flatMap((offer): Offer[] => {
    if (offer.about !== 'message') return offer.moves.every((move) => keys.has(keyOf(move))) ? [offer] : [];
    return [{ ...offer, moves: next.filter((move) => 'message' in move && move.message === offer.flight.message) }];
  });
}
