/** Grades the answer to a puzzle: its moves alone are played on the puzzle's own scenario. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { movesOf, playedIn } from '../puzzle/moves.ts';
import { positionAfter } from '../puzzle/position.ts';
import { type Puzzle, puzzleOf } from '../puzzle/puzzle.ts';
import type { Exercise } from './exercise.ts';

export interface Unsolved {
  readonly message: string;
  /** The time of the move that was refused, or else of the last. */
  readonly at: TrueTime;
}

export function puzzleIn(exercise: Exercise): Result<Puzzle, string> {
  const { puzzle } = exercise.task;
  return puzzle === undefined ? fail('this is no puzzle: its task has no "puzzle"') : puzzleOf(exercise, puzzle);
}

/** The number of moves that the solution took. */
export function gradePuzzle(exercise: Exercise, answer: Scenario): Result<number, Unsolved> {
  const puzzle = puzzleIn(exercise);
  if (!puzzle.ok) return fail({ message: puzzle.error, at: 0 });
  const played = playedIn(answer);
  const position = positionAfter(puzzle.value, movesOf(puzzle.value, played));
  if (!position.ok) return fail({ message: position.error, at: 0 });
  const { status, moves } = position.value;
  if (status === 'solved') return ok(moves.length);
  const message =
    status === 'refused'
      ? `The puzzle does not allow move ${moves.length + 1}.`
      : `The goal is not reached after ${moves.length} ${moves.length === 1 ? 'move' : 'moves'}.`;
  return fail({ message, at: (played[moves.length] ?? played.at(-1))?.at ?? 0 });
}
