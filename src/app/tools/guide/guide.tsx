/** The column's main part: the history, the result, and the things to try. */

import { Tabs } from 'radix-ui';
import { type ReactNode, useEffect, useState } from 'react';
import * as strings from '#strings/guide.ts';
import { history } from '#strings/run-history.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { rootOf } from '../../../store/lineage.ts';
import { answerWanted } from '../../../store/telling.ts';
import { isWarning } from '../../../story/warnings.ts';
import { TabList } from '../../../views/ui/tabs.tsx';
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
  /** Hides the outcome and its claims until the first edit. */
  readonly isForNewcomer?: boolean;
  /** Buttons beside the tabs. */
  readonly children?: ReactNode;
}

const TABS = [
  { id: 'history', title: history },
  { id: 'tries', title: strings.thingsToTry },
];

export function Guide({ hasTries = true, isForNewcomer = false, children }: GuideProps) {
  const notes = useSession((state) => state.simulation.scenario.notes);
  const veil = useVeil();
  // A warning reveals what happens later, so it is hidden while there is a veil.
  const warning = useSession((state) => state.simulation.verdicts.find(isWarning)?.message);
  const hasAnswer = useHasAnswer();
  const isOwnEdit = useIsOwnEdit();
  const isEdited = useIsEdited();
  // A try and a famous failure have their own controls that lead to the result, so they need no skip button.
  const isTried = useSession(({ past }) => past.at(-1)?.tried !== undefined);
  // The first try is shown below the result, except after the user's own edit, whose result needs that space.
  const featuredCount = isOwnEdit ? 0 : 1;
  const hasMore = useHasMoreTries(featuredCount) && hasTries;
  const [chosen, setTab] = useState('history');
  const tab = hasMore ? chosen : 'history';
  // After any edit other than a try, switch to the history.
  const edits = useSession(({ past }) => past.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it must run again after each edit
  useEffect(() => void (isOwnEdit && setTab('history')), [isOwnEdit, edits]);
  return (
    <Tabs.Root className={styles.guide} value={tab} onValueChange={setTab}>
      <div className={styles.tabs}>
        <TabList name={strings.aboutThisRun} choices={hasMore ? TABS : TABS.slice(0, 1)} />
        {children}
      </div>
      <Tabs.Content value="history" className={styles.panel} tabIndex={-1}>
        {notes !== '' && <p className={styles.notes}>{notes}</p>}
        <History className={styles.history} hasBelief />
      </Tabs.Content>
      <Tabs.Content value="tries" className={styles.more} tabIndex={-1}>
        <TryList from={featuredCount} />
        <Links />
      </Tabs.Content>
      <div className={styles.result} tabIndex={-1} data-testid="result">
        {warning !== undefined && veil === undefined && <p className={styles.warning}>{warning}</p>}
        {(isEdited || !isForNewcomer) && <Outcome isBrief={!hasAnswer && !isOwnEdit} />}
        {veil === 'result' && hasTries && !isTried && <SkipButton />}
      </div>
      {hasTries && <TryList to={featuredCount} />}
    </Tabs.Root>
  );
}

function useHasMoreTries(featuredCount: number): boolean {
  const run = useGalleryRun();
  const hasSheet = useSession(({ simulation }) =>
    simulation.protocol.gallery.some(({ path }) => path.startsWith(BLANK_SHEET)),
  );
  return useTries().length > featuredCount || run?.beside !== undefined || hasSheet;
}

/** Whether the last edit was the user's own, and not a try. */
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
