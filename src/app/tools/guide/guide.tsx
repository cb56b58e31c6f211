/** The answer's part of the column. Before the user's own first edit, the things to try stand here. */

import * as strings from '#strings/guide.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { isWarning } from '../../../story/warnings.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { useHasAnswer } from '../../document/session/told.ts';
import { useVeil } from '../../document/session/veil.ts';
import { useUnsent } from '../../player/effects/use-unsent.ts';
import { isApplied } from './change.ts';
import styles from './guide.module.css';
import { Outcome } from './outcome.tsx';
import { SheetLink } from './sheet-link.tsx';
import { TryList } from './try-list.tsx';
import { useGalleryRun } from './use-gallery-run.ts';
import { useTries } from './use-guide.ts';

export function Guide({ hasTries = true }: { readonly hasTries?: boolean }) {
  const notes = useSession((state) => state.simulation.scenario.notes);
  // A warning tells how the run goes on.
  const isVeiled = useVeil() !== undefined;
  const warning = useSession((state) => state.simulation.verdicts.find(isWarning)?.message);
  const hasAnswer = useHasAnswer();
  const hasUnsent = useUnsent().length > 0;
  const isOwnEdit = useIsOwnEdit();
  const outcome = <Outcome isBrief={!hasAnswer && !isOwnEdit} />;
  return (
    <div className={styles.guide}>
      {warning !== undefined && !isVeiled && <p className={styles.warning}>{warning}</p>}
      {notes !== '' && <p className={styles.notes}>{notes}</p>}
      {(isOwnEdit || hasUnsent) && outcome}
      {hasTries && (
        <details className={styles.more} open={!isOwnEdit}>
          <summary>{strings.thingsToTry}</summary>
          <TryList />
          <Links />
        </details>
      )}
      {!isOwnEdit && !hasUnsent && outcome}
    </div>
  );
}

/** A try stays under the pointer, so that a second press takes it back. Any other edit puts its answer first. */
function useIsOwnEdit(): boolean {
  const tries = useTries();
  const scenario = useScenario();
  const last = useSession(({ past, lineage }) => (past.at(-1)?.lineage === lineage ? past.at(-1) : undefined));
  const hasAnswer = useHasAnswer();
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
