/** The moves played so far, each with the alternatives that were tried. */
import { Fragment } from 'react';
import * as strings from '#strings/hand.ts';
import { type Branch, branchesOf } from '../../../core/hand/branches.ts';
import { type Hold, holdAt, lastMoveAt, movesIn } from '../../../core/hand/play.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import controls from '../../../views/ui/controls.module.css';
import styles from './hand.module.css';
import { useLines } from './lines.ts';
import { handlerAt, playedWords } from './move-words.ts';
import { goTo, playTo } from './take-over.ts';

interface MoveTreeProps {
  readonly simulation: Simulation;
  readonly hold: Hold;
  readonly cursor: number;
}

export function MoveTree({ simulation, hold, cursor }: MoveTreeProps) {
  const { scenario } = simulation;
  const moves = movesIn(scenario, hold);
  const branches = branchesOf(scenario, hold, useLines().lines);
  const here = holdAt(scenario, cursor) === hold ? lastMoveAt(scenario, cursor) : undefined;
  const entry = (at: number, number: number, words: string) => (
    <li>
      <button type="button" aria-current={at === here && 'step'} data-later={at > cursor} onClick={() => goTo(at)}>
        <span className={styles.number}>{number}</span>
        <span>
          {words} <code className={controls.hint}>{number > 0 && handlerAt(simulation, at)?.name}</code>
        </span>
      </button>
    </li>
  );
  const tried = (count: number) =>
    branches
      .filter(({ after }) => after === count)
      .map((branch) => (
        <li key={JSON.stringify(branch.move)}>
          <button type="button" className={styles.branch} onClick={() => takeBranch(branch)}>
            ↳ {strings.alsoTried(playedWords(simulation, branch.move))}
          </button>
        </li>
      ));
  return (
    <section aria-label={strings.moves}>
      <h3 className={controls.label}>{strings.moves}</h3>
      <ol className={styles.moves}>
        {entry(hold.at, 0, strings.beginning)}
        {moves.map((move, index) => (
          <Fragment key={JSON.stringify(move)}>
            {entry(move.at, index + 1, playedWords(simulation, move))}
            {tried(index)}
          </Fragment>
        ))}
        {tried(moves.length)}
      </ol>
    </section>
  );
}

/** Switches to another branch, but keeps settings that were changed since. */
function takeBranch({ scenario: { faults, workload, duration }, move }: Branch): void {
  playTo((scenario) => ({ ...scenario, faults, workload, duration }), move.at, strings.otherBranch);
}
