/** The column's main part: the history, the result, and the things to try. */

import { useState } from 'react';
import * as strings from '#strings/guide.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { rootOf } from '../../../store/lineage.ts';
import { answerWanted } from '../../../store/telling.ts';
import { isWarning } from '../../../story/warnings.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { useHasAnswer } from '../../document/session/told.ts';
import { useVeil } from '../../document/session/veil.ts';
import { useIsEdited } from '../../player/history/after-first-edit.tsx';
import { History } from '../../player/history/history.tsx';
import { SkipButton } from '../../player/history/skip-button.tsx';
import { isApplied } from './change.ts';
import styles from './guide.module.css';
import { Outcome } from './outcome.tsx';
import { SheetLink } from './sheet-link.tsx';
import { TryList } from './try-list.tsx';
import { useGalleryRun } from './use-gallery-run.ts';
import { useTries } from './use-guide.ts';

interface GuideProps {
  readonly hasTries?: boolean;
  /** The tries are folded, and the claims wait for the first edit. */
  readonly isForNewcomer?: boolean;
}

export function Guide({ hasTries = true, isForNewcomer = false }: GuideProps) {
  const notes = useSession((state) => state.simulation.scenario.notes);
  const veil = useVeil();
  // A warning tells how the run goes on.
  const warning = useSession((state) => state.simulation.verdicts.find(isWarning)?.message);
  const hasAnswer = useHasAnswer();
  const isOwnEdit = useIsOwnEdit();
  const isEdited = useIsEdited();
  // A try and a famous failure have their own way to the result.
  const isTried = useSession(({ past }) => past.at(-1)?.tried !== undefined);
  return (
    <div className={styles.guide}>
      {notes !== '' && <p className={styles.notes}>{notes}</p>}
      <History className={styles.history} hasBelief />
      <div className={styles.result} tabIndex={-1} data-testid="result">
        {warning !== undefined && veil === undefined && <p className={styles.warning}>{warning}</p>}
        {veil === 'result' && hasTries && !isTried && <SkipButton />}
        {(isEdited || !isForNewcomer) && <Outcome isBrief={!hasAnswer && !isOwnEdit} />}
      </div>
      {hasTries && <Tries isFolded={isOwnEdit || isForNewcomer} />}
    </div>
  );
}

/** Each try is checked against the scenario, so the folded list is not rendered. */
function Tries({ isFolded }: { readonly isFolded: boolean }) {
  const [isReopened, setReopened] = useState(false);
  return (
    <details
      className={styles.more}
      open={!isFolded}
      onToggle={({ currentTarget }) => setReopened(isFolded && currentTarget.open)}
    >
      <summary>{strings.thingsToTry}</summary>
      {(!isFolded || isReopened) && (
        <>
          <TryList />
          <Links />
        </>
      )}
    </details>
  );
}

/** A try stays under the pointer, so that a second press takes it back. Any other edit folds the tries away. */
function useIsOwnEdit(): boolean {
  const tries = useTries();
  const scenario = useScenario();
  const last = useSession(({ past, lineage }) =>
    past.slice(-1).find((step) => rootOf(step.lineage) === rootOf(lineage)),
  );
  const hasAnswer = useSession((state) => answerWanted(state) !== undefined);
  const isEdited = useSession(
    ({ past, simulation }) => past[0] !== undefined && !isWrittenAlike(past[0].scenario, simulation.scenario),
  );
  if (last === undefined) return hasAnswer && !tries.some((one) => isApplied(scenario, one));
  return (hasAnswer || isEdited) && last.tried === undefined;
}

function Links() {
  const run = useGalleryRun();
  const { id, gallery } = useSession((state) => state.simulation.protocol);
  return (
    <>
      {!run?.path.startsWith(BLANK_SHEET) && <SheetLink protocol={id} runs={gallery} className={styles.link} />}
      {run?.beside !== undefined && (
        <a className={styles.link} href={compareAddress(`${id}/${run.path}`, run.beside)}>
          {strings.compareWithItsCounterpart}
        </a>
      )}
    </>
  );
}
