/** The "By hand" tab: lists the possible next moves and the moves so far. */

import { useEffect } from 'react';
import * as strings from '#strings/hand.ts';
import { holdAt } from '../../../core/hand/play.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isUnresolved } from '../../../core/sim/staging/written.ts';
import { findingsAt } from '../../../story/findings.ts';
import { withNames } from '../../../story/names.ts';
import { isCutShort } from '../../../story/standing.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import { useCursor, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { isSolvedAt } from './game.ts';
import styles from './hand.module.css';
import { MoveTree } from './move-tree.tsx';
import { OfferList } from './offer-list.tsx';
import { PuzzlePanel } from './puzzle-panel.tsx';

export function HandPanel() {
  const simulation = useSimulation();
  const cursor = useCursor();
  const { scenario } = simulation;
  const holds = scenario.faults.filter((fault) => fault.kind === 'hold');
  const current = holdAt(scenario, cursor);
  const shown = current ?? holds.findLast(({ at }) => at <= cursor) ?? holds.find((hold) => !isUnresolved(hold));
  return (
    <div className={styles.panel}>
      <PuzzlePanel simulation={simulation} cursor={cursor} />
      <Broken simulation={simulation} cursor={cursor} />
      {current === undefined ? (
        <p className={controls.hint}>{strings.outside}</p>
      ) : (
        <OfferList simulation={simulation} cursor={cursor} />
      )}
      {shown !== undefined && <MoveTree simulation={simulation} hold={shown} cursor={cursor} />}
    </div>
  );
}

/** The claims that are broken at the playhead. */
function Broken({ simulation, cursor }: { readonly simulation: Simulation; readonly cursor: number }) {
  const broken = findingsAt(simulation, cursor).verdicts.filter(
    (one) => one.holds === false && !isCutShort(simulation, one),
  );
  const isGoal = isSolvedAt(simulation.scenario, cursor);
  useEffect(() => {
    useUi.setState({ isGoalReached: isGoal });
    return () => useUi.setState({ isGoalReached: false });
  }, [isGoal]);
  const say = isGoal && simulation.scenario.goal === undefined ? strings.reached : strings.broken;
  return (
    <div role="status" className={styles.verdicts}>
      {broken.map(({ claim, message, translation }) => (
        <p key={claim} className={styles.broken} data-is-goal={isGoal}>
          <strong>{say(simulation.protocol.monitors.find(({ id }) => id === claim)?.claim ?? claim)}</strong>{' '}
          {translation === undefined ? <English>{withNames(simulation, message)}</English> : translation}
        </p>
      ))}
    </div>
  );
}
