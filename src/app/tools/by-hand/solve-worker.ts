/** Looks for the shortest solution of a puzzle. */
import { expose } from 'comlink';
import type { Move } from '../../../core/hand/offers.ts';
import { readExercise } from '../../../teach/grade/exercise.ts';
import { puzzleIn } from '../../../teach/grade/grade-puzzle.ts';
import { type Solution, solve } from '../../../teach/puzzle/solve.ts';

/** The time limit for a hint. */
const MAX_MS = 30_000;

const api = {
  async solveAfter(text: string, made: readonly Move[]): Promise<Solution> {
    const exercise = await readExercise(text);
    const puzzle = exercise.ok ? puzzleIn(exercise.value) : exercise;
    if (!puzzle.ok) return { kind: 'failed', message: puzzle.error };
    const deadline = performance.now() + MAX_MS;
    return solve(puzzle.value, made, () => performance.now() > deadline);
  },
};
export type SolveApi = typeof api;
expose(api);
