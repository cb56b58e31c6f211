/** The Hint button: shows the next move of a shortest solution from the current position. A dead end is told unasked. */

import { useState } from 'react';
import * as strings from '#strings/puzzles.ts';
import type { Move } from '../../../core/hand/offers.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { keyOf, playedIn } from '../../../teach/puzzle/moves.ts';
import type { Puzzle } from '../../../teach/puzzle/puzzle.ts';
import { useTimeout } from '../../../views/ui/use-timeout.ts';
import { Button } from '../../base/controls/button.tsx';
import { offerWords } from './move-words.ts';
import { offersAt } from './offers-at.ts';
import styles from './puzzle.module.css';
import { findSolution, lineOf, type SolutionState, useLosingMove, useSolution } from './solutions.ts';
import { goTo, makeMove } from './take-over.ts';

interface HintProps {
  readonly simulation: Simulation;
  readonly cursor: number;
  readonly puzzle: Puzzle;
  readonly made: readonly Move[];
}

/** A player who moves on within this time starts no search. */
const SEARCH_DELAY_MS = 400;

export function Hint({ simulation, cursor, puzzle, made }: HintProps) {
  const [asked, setAsked] = useState<{ readonly puzzle: Puzzle; readonly line: string }>();
  const solution = useSolution(puzzle, made);
  const losing = useLosingMove(puzzle, made);
  const isLost = losing !== undefined;
  const mayBeLost = useSolution(puzzle, [])?.kind === 'found' && !isLost;
  useTimeout(mayBeLost && SEARCH_DELAY_MS, () => void findSolution(puzzle, made), [puzzle, made]);
  const hint = asked?.puzzle === puzzle && asked.line === lineOf(made) ? solution : undefined;
  const offers = offersAt(simulation, worldAt(simulation, cursor));
  const move = hint?.kind === 'found' ? hint.moves[0] : undefined;
  const offer = move && offers.find(({ moves }) => moves.map(keyOf).includes(keyOf(move)));
  const words = offer && offerWords(simulation, offer, move);
  const press = () => {
    if (isLost) return goTo(playedIn(simulation.scenario)[losing - 2]?.at ?? 0);
    if (move !== undefined && words !== undefined) return makeMove(move, words);
    setAsked({ puzzle, line: lineOf(made) });
    void findSolution(puzzle, made);
  };
  if (offers.length === 0 && !isLost) return null;
  return (
    <div className={styles.hint}>
      <Button onClick={press}>
        {isLost ? strings.backBefore(losing) : words === undefined ? strings.hint : strings.makeThisMove}
      </Button>
      <p role="status">{isLost ? strings.noneIsLeft : hint && hintText(hint, words ?? '')}</p>
    </div>
  );
}

function hintText(hint: SolutionState, move: string): string {
  switch (hint.kind) {
    case 'searching':
      return strings.searching;
    case 'found':
      return strings.nextMove(move, hint.moves.length);
    case 'none':
      return strings.noneIsLeft;
    case 'unknown':
      return strings.couldNotTell(hint.depth);
    case 'failed':
      return hint.message;
  }
}
