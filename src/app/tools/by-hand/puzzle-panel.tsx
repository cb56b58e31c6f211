/** Above the moves of a puzzle: its goal, the budget, hints and the result. */

import { useEffect, useMemo } from 'react';
import * as strings from '#strings/puzzles.ts';
import type { Move } from '../../../core/hand/offers.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { unchanged } from '../../../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { readExercise } from '../../../teach/grade/exercise.ts';
import { gradePuzzle } from '../../../teach/grade/grade-puzzle.ts';
import { playedIn, withRules } from '../../../teach/puzzle/moves.ts';
import type { Position } from '../../../teach/puzzle/position.ts';
import type { Puzzle } from '../../../teach/puzzle/puzzle.ts';
import controls from '../../../views/ui/controls.module.css';
import { English, langOf } from '../../../views/ui/english-only.tsx';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { type OurPuzzle, PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { session } from '../../document/session/session.ts';
import { setExercise } from '../exercises/exercise.ts';
import { type Game, gameOf } from './game.ts';
import { Hint } from './hint.tsx';
import styles from './puzzle.module.css';
import { findSolution, useSolution } from './solutions.ts';
import { noteSolved } from './solved-puzzles.ts';
import { goTo, playTo } from './take-over.ts';

interface PanelProps {
  readonly simulation: Simulation;
  readonly cursor: number;
}

interface GameProps extends PanelProps {
  readonly game: Game;
}

export function PuzzlePanel(props: PanelProps) {
  const read = gameOf(props.simulation.scenario);
  if (read === undefined) return null;
  if (!read.ok) return <Unplayable reason={read.error} />;
  const game = read.value;
  return (
    <section className={styles.puzzle} aria-label={strings.puzzle}>
      <h3 className={controls.label}>{strings.goal}</h3>
      <p className={styles.goal}>{builtInPuzzleOf(game) === undefined ? game.goal : <English>{game.goal}</English>}</p>
      {game.setting === 'changed' ? <Changed puzzle={game.puzzle} /> : <GameStatus {...props} game={game} />}
    </section>
  );
}

function builtInPuzzleOf({ goal }: Game): OurPuzzle | undefined {
  return PUZZLES.find((one) => one.goal === goal);
}

function Unplayable({ reason }: { readonly reason: string }) {
  return (
    <Alert>
      {strings.cannotBePlayed} <English>{reason}</English>
    </Alert>
  );
}

function Changed({ puzzle }: { readonly puzzle: Puzzle }) {
  const restore = () => {
    session.replace(puzzle.start, puzzle.protocol, strings.restore);
    goTo(0);
  };
  const adopt = () => {
    setExercise();
    playTo((scenario) => ({ ...scenario }), 0, strings.adopt);
  };
  return (
    <>
      <p>{strings.changed}</p>
      <div className={controls.row}>
        <Button onClick={restore}>{strings.restore}</Button>
        <Button onClick={adopt}>{strings.adopt}</Button>
      </div>
    </>
  );
}

const NO_MOVES: readonly Move[] = [];

function GameStatus(props: GameProps) {
  const { game, cursor } = props;
  const { puzzle } = game;
  useEffect(() => void findSolution(puzzle, NO_MOVES), [puzzle]);
  const best = useSolution(puzzle, NO_MOVES);
  const isFixed = game.setting === 'rules-back';
  const read = game.positionAt(isFixed ? Number.POSITIVE_INFINITY : cursor);
  if (!read.ok) return <Unplayable reason={read.error} />;
  const position = read.value;
  const { status, moves, left, next } = position;
  if (status === 'solved' || isFixed)
    return <Result {...props} position={position} shortest={best?.kind === 'found' ? best.moves.length : undefined} />;
  if (status === 'refused') return <Alert>{strings.refused(moves.length + 1)}</Alert>;
  const facts = [
    moves.length > 0 && strings.move(moves.length),
    best?.kind === 'found' && strings.shortestHas(best.moves.length),
    best?.kind === 'none' && strings.hasNoSolution,
    best?.kind === 'unknown' && strings.shortestIsUnknown(best.depth),
  ];
  const names = { timeouts: strings.timeouts, crashes: strings.crashes, losses: strings.losses };
  const budget = left.map(([resource, count]) => ({ ...names, duplicates: strings.duplicates })[resource](count));
  return (
    <>
      <p className={controls.hint}>
        {facts.filter(Boolean).join(' · ')}
        <br />
        {budget.length === 0 ? strings.noBudget : budget.join(' · ')}
      </p>
      {best?.kind === 'failed' && <Unplayable reason={best.message} />}
      {next.length === 0 && <p role="status">{strings.noMoveIsLeft}</p>}
      <Hint {...props} puzzle={puzzle} made={moves} />
    </>
  );
}

/** One component for the flawed and the fixed run, so that the toggle button keeps the focus. */
function Result(props: GameProps & { readonly position: Position; readonly shortest: number | undefined }) {
  const { game, simulation, cursor, position, shortest } = props;
  const { puzzle } = game;
  const { scenario, protocol } = simulation;
  const { flaws, rules: changes } = puzzle.start;
  const isFixed = game.setting === 'rules-back';
  const solution = position.status === 'solved' ? position.moves : undefined;
  const fixed = useMemo(() => solution && withRules(puzzle, solution), [puzzle, solution]);
  const builtIn = builtInPuzzleOf(game);
  const next = builtIn && PUZZLES[PUZZLES.indexOf(builtIn) + 1];
  useEffect(() => void recordSolved(builtIn, scenario), [builtIn, scenario]);
  const differsAt = playedIn(scenario)[(fixed?.differsAt ?? 0) - 1]?.at ?? 0;
  const toggle = () =>
    isFixed
      ? playTo(
          (now) => ({ ...now, flaws, ...(changes && { rules: changes }) }),
          playedIn(scenario).at(-1)?.at ?? cursor,
          strings.leaveOut,
        )
      : playTo(unchanged, differsAt, strings.putBack);
  const rules = protocol.flaws.filter(({ id }) => flaws.includes(id)).map(({ rule }) => rule);
  return (
    <>
      <p className={styles.result} data-solved={!isFixed} role="status">
        {isFixed ? (
          <>
            <strong>{strings.ruleIsBack}</strong>{' '}
            <span lang={langOf(`protocol:${protocol.id}`)}>{rules.join(' ')}</span>{' '}
            {fixed && (fixed.reachesGoal ? strings.stillReaches : strings.nowFails)}{' '}
            {fixed?.differsAt !== undefined && strings.differsAt(fixed.differsAt)}
          </>
        ) : (
          <>
            <strong>{strings.solvedIn(position.moves.length)}</strong>{' '}
            {shortest === position.moves.length ? strings.isShortest : shortest && strings.canBeDoneIn(shortest)}
          </>
        )}
      </p>
      <div className={controls.row}>
        {flaws.length > 0 && (
          <Button look={isFixed ? undefined : 'primary'} onClick={toggle}>
            {isFixed ? strings.leaveOut : strings.putBack}
          </Button>
        )}
        {builtIn !== undefined && (
          <a className={controls.button} href={next?.address ?? '#/puzzles'}>
            {next === undefined ? strings.allPuzzles : strings.nextPuzzle}
          </a>
        )}
      </div>
    </>
  );
}

/** A link may contain an easier copy of a built-in puzzle, so grade the moves against the original. */
async function recordSolved(builtIn: OurPuzzle | undefined, answer: Scenario): Promise<void> {
  if (builtIn === undefined) return;
  const exercise = await readExercise(builtIn.text);
  const moves = exercise.ok ? gradePuzzle(exercise.value, answer) : exercise;
  if (moves.ok) noteSolved(builtIn.id, moves.value);
}
