/** Caches the open puzzle's shortest solutions, keyed by the moves already made. */
import { create } from 'zustand';
import * as strings from '#strings/puzzles.ts';
import type { Move } from '../../../core/hand/offers.ts';
import { printText } from '../../../core/scenario/print.ts';
import { connectWorker } from '../../../scheduling/worker.ts';
import { keyOf } from '../../../teach/puzzle/moves.ts';
import type { Puzzle } from '../../../teach/puzzle/puzzle.ts';
import type { Solution } from '../../../teach/puzzle/solve.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { SolveApi } from './solve-worker.ts';

export type SolutionState = Solution | { readonly kind: 'searching' };

interface Solutions {
  readonly puzzle: Puzzle | undefined;
  readonly known: ReadonlyMap<string, SolutionState>;
  /** Ends the searches for this puzzle. */
  readonly searches: AbortController;
}

const useSolutions = create<Solutions>(() => ({
  puzzle: undefined,
  known: new Map(),
  searches: new AbortController(),
}));

export function lineOf(moves: readonly Move[]): string {
  return moves.map(keyOf).join();
}

export function useSolution(puzzle: Puzzle, made: readonly Move[]): SolutionState | undefined {
  return useSolutions((state) => (state.puzzle === puzzle ? state.known.get(lineOf(made)) : undefined));
}

/** Searches unless the result is cached. A failed search is retried. */
export async function findSolution(puzzle: Puzzle, made: readonly Move[]): Promise<void> {
  if (useSolutions.getState().puzzle !== puzzle) {
    useSolutions.getState().searches.abort();
    useSolutions.setState({ puzzle, known: new Map(), searches: new AbortController() });
  }
  const { known, searches } = useSolutions.getState();
  if ((known.get(lineOf(made))?.kind ?? 'failed') !== 'failed') return;
  cache(made, { kind: 'searching' });
  const worker = startWorker('solve');
  const call = connectWorker<SolveApi>(worker, { signal: searches.signal });
  const solution = await call((api) => api.solveAfter(printText(puzzle.start, puzzle.protocol), made)).catch(
    (): Solution => ({ kind: 'failed', message: strings.searchFailed }),
  );
  worker.terminate();
  if (!searches.signal.aborted) cache(made, solution);
}

function cache(made: readonly Move[], solution: SolutionState): void {
  useSolutions.setState(({ known }) => ({ known: new Map(known).set(lineOf(made), solution) }));
  // The rest of a shortest solution is a shortest one too.
  const [next, ...moves] = solution.kind === 'found' ? solution.moves : [];
  if (next !== undefined) cache([...made, next], { kind: 'found', moves });
}
