/** Caches the open puzzle's shortest solutions, keyed by the moves already made. */
import * as strings from '#strings/puzzles.ts';
import type { Move } from '../../../core/hand/offers.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { connectWorker } from '../../../scheduling/worker.ts';
import { keyOf } from '../../../teach/puzzle/moves.ts';
import type { Puzzle } from '../../../teach/puzzle/puzzle.ts';
import type { Solution } from '../../../teach/puzzle/solve.ts';
import { createJob } from '../../base/workers/job.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { SolveApi } from './solve-worker.ts';

export type SolutionState = Solution | { readonly kind: 'searching' };

type Known = ReadonlyMap<string, Solution>;

interface Solutions {
  readonly puzzle?: Puzzle;
  readonly known: Known;
  /** The lines of moves that the job solves. */
  readonly lines: readonly string[];
}

const useSolutions = createJob<Solutions>({ known: new Map(), lines: [] });

export function lineOf(moves: readonly Move[]): string {
  return moves.map(keyOf).join();
}

export function useSolution(puzzle: Puzzle, made: readonly Move[]): SolutionState | undefined {
  const { puzzle: solved, known, status } = useSolutions();
  if (solved !== puzzle) return undefined;
  return (
    known.get(lineOf(made)) ??
    (status === 'failed' ? { kind: 'failed', message: strings.searchFailed } : { kind: 'searching' })
  );
}

/** The number of the first move that is known to leave no solution. */
export function useLosingMove(puzzle: Puzzle, made: readonly Move[]): number | undefined {
  const { puzzle: solved, known } = useSolutions();
  const index = made.findIndex((_, last) => known.get(lineOf(made.slice(0, last + 1)))?.kind === 'none');
  return solved === puzzle && index >= 0 ? index + 1 : undefined;
}

/** Searches unless the result is cached. A failed search is retried. */
export async function findSolution(puzzle: Puzzle, made: readonly Move[]): Promise<void> {
  if (useSolutions.getState().puzzle !== puzzle) useSolutions.reset();
  const { known, lines, status } = useSolutions.getState();
  const isOpen = (moves: readonly Move[]) => (known.get(lineOf(moves))?.kind ?? 'failed') === 'failed';
  if (!isOpen(made) || (status === 'running' && lines.includes(lineOf(made)))) return;
  // A hint may interrupt the search from the start, which then follows it.
  const open = made.length > 0 && isOpen([]) ? [made, []] : [made];
  await useSolutions.start(async (signal, report) => {
    report({ puzzle, known, lines: open.map(lineOf) });
    const call = connectWorker<SolveApi>(startWorker('solve'), { signal });
    for (const moves of open) {
      const solution = await call((api) => api.solveAfter(printText(puzzle.start, puzzle.protocol), moves));
      report({ known: withSolution(useSolutions.getState().known, moves, solution) });
      // The way back leads to the last position that has a solution.
      const before = moves.slice(0, -1);
      if (solution.kind === 'none' && before.length > 0 && isOpen(before)) open.push(before);
    }
  });
}

function withSolution(known: Known, made: readonly Move[], solution: Solution): Known {
  const more = new Map(known).set(lineOf(made), solution);
  // The rest of a shortest solution is a shortest one too.
  const [next, ...moves] = solution.kind === 'found' ? solution.moves : [];
  return next === undefined ? more : withSolution(more, [...made, next], { kind: 'found', moves });
}
