/** The notice about the last action, with Undo. It is also announced to screen readers. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/shell.ts';
import { startAgain } from '#strings/workbench.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Session } from '../../store/session/state.ts';
import controls from '../../views/ui/controls.module.css';
import { extra } from '../../views/ui/lazy.tsx';
import { useTimeout } from '../../views/ui/use-timeout.ts';
import { EMBEDDED } from '../base/browser/embed.ts';
import { Button } from '../base/controls/button.tsx';
import { useIsNarratedByLesson, useOpen } from '../document/open/open.ts';
import { session, useSession } from '../document/session/session.ts';
import { useFindings } from '../document/session/use-findings.ts';
import styles from './notices.module.css';

const SHOWN_MS = 6000;

const ChangesNotice = extra(async () => (await import('./changes-notice.tsx')).ChangesNotice);

/** A notice belongs to the page on which it appeared, and is not shown again on the next page. */
export function Notices() {
  const notice = useSession((state) => state.notice);
  const broken = useFindings().verdicts.find(({ holds, type }) => holds === false && type === 'safety')?.claim;
  const dragging = useSession((state) => state.isDragging);
  const [first, setFirst] = useState<Scenario>();
  // Load `ChangesNotice` only after a new edit, not for an undo history that the page opened with.
  useEffect(
    () =>
      session.subscribe(
        (now, old) => isUndoStepChange(now, old) && setFirst((known) => known ?? now.past.at(-1)?.scenario),
      ),
    [],
  );
  const [hidden, setHidden] = useState(notice);
  useTimeout(notice !== undefined && SHOWN_MS, () => setHidden(notice), [notice]);
  const isPresented = useOpen((state) => state.isPresenting);
  const isRecorded = useOpen(({ pageRun }) => pageRun?.recorded !== undefined);
  const isStory = useIsNarratedByLesson();
  // These modes have their own undo button, and a notice must not cover their picture.
  const isQuiet = isPresented || isRecorded || isStory || EMBEDDED;
  const shown =
    notice !== undefined && notice !== hidden && !notice.isSpokenOnly && !(isQuiet && notice.offers === 'undo');
  return (
    <>
      <p className={controls.unseen} aria-live="polite">
        {dragging ? '' : `${notice?.text ?? ''}${broken === undefined ? '' : strings.theClaimIsBroken(broken)}`}
      </p>
      {shown && (
        <aside className={styles.notice} data-top={isQuiet} aria-label={strings.lastChange}>
          <span>{notice.text}</span>
          {notice.offers === 'undo' && (
            <Button look="plain" onClick={() => session.undo()}>
              {strings.undo}
            </Button>
          )}
          {notice.offers === 'restart' && (
            <Button look="plain" onClick={goToStart}>
              {startAgain}
            </Button>
          )}
        </aside>
      )}
      {first && !isRecorded && !isStory && <ChangesNotice first={first} isAtTop={isQuiet} />}
    </>
  );
}

function goToStart(): void {
  session.tell(undefined);
  session.playFrom(0);
}

function isUndoStepChange({ past, opening }: Session, old: Session): boolean {
  return opening === old.opening && past.at(-1)?.scenario !== old.past.at(-1)?.scenario;
}
