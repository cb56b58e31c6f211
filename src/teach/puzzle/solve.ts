/** Finds a shortest solution from where a player stands, with the search of `verify`. */

import type { Counterexample } from '../../analysis/verify/path.ts';
import { Search } from '../../analysis/verify/search.ts';
import type { System } from '../../analysis/verify/system.ts';
import type { Move } from '../../core/hand/offers.ts';
import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import { follow, modelOf, positionAfter } from './position.ts';
import type { Puzzle } from './puzzle.ts';

export type Solution =
  /** `moves` follow the player's. */
  | { readonly kind: 'found'; readonly moves: readonly Move[] }
  /** The search was complete. */
  | { readonly kind: 'none' }
  /** No solution has `depth` more moves or fewer, and the search stopped there. */
  | { readonly kind: 'unknown'; readonly depth: number }
  | { readonly kind: 'failed'; readonly message: string };

/** About 100 MB. */
const MAX_STATES = 1_000_000;
/** States expanded between two calls of `isLate`. */
const SLICE = 500;

/** `made`: moves that leave the puzzle open. */
export function solve(puzzle: Puzzle, made: readonly Move[], isLate: () => boolean = () => false): Solution {
  try {
    const limits = { ...puzzle.budget, depth: Number.POSITIVE_INFINITY, states: MAX_STATES };
    const origin = (system: System) => void follow(system, made);
    const search = new Search(modelOf(puzzle), puzzle.protocol, puzzle.breaks, limits, { origin });
    for (;;) {
      const isOver = search.progress.status !== 'running' || isLate();
      const found = isOver ? search.unfinished() : search.advance(SLICE);
      if (found !== undefined) return played(puzzle, made, search.system, found);
      const { status, depth } = search.progress;
      if (isOver) return status === 'complete' ? { kind: 'none' } : { kind: 'unknown', depth };
    }
  } catch (error) {
    if (error instanceof NotVerifiable) return { kind: 'failed', message: error.message };
    throw error;
  }
}

/** A solution is given only after it was played. */
function played(puzzle: Puzzle, made: readonly Move[], system: System, { actions }: Counterexample): Solution {
  const { walk } = follow(system, made);
  const moves = actions.flatMap((action) => {
    const move = walk.moveOf(action);
    walk.act(action);
    return move ?? [];
  });
  const end = positionAfter(puzzle, [...made, ...moves]);
  if (!end.ok) return { kind: 'failed', message: end.error };
  return end.value.status === 'solved' ? { kind: 'found', moves } : { kind: 'unknown', depth: moves.length - 1 };
}
