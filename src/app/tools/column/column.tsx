/** The column beside the picture: what this is, the history, the topic's settings, and the entrance to the inspector. */

import { type ReactNode, useLayoutEffect } from 'react';
import * as strings from '#strings/workbench.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';
import { AfterPicture } from '../../player/frame/after-picture.tsx';
import { useIsEdited } from '../../player/history/after-first-edit.tsx';
import { useTabs } from '../inspector/use-tabs.ts';
import styles from './column.module.css';

const ColumnBody = lazy(async () => (await import('./column-body.tsx')).ColumnBody);

export interface ColumnProps {
  /** A heading, a few sentences, and perhaps a `nav` of links. */
  readonly about?: ReactNode;
  /** It stays above the inspector too. */
  readonly top?: ReactNode;
  /** On a phone, `about` comes before the picture. */
  readonly leads?: boolean;
  /** A question about the run, in place of its things to try. */
  readonly question?: ReactNode;
  /** False: the session does not have the page's run yet. */
  readonly isOpen?: boolean;
}

export function Column({ about, top, leads = false, question, isOpen = true }: ColumnProps) {
  // Its file is on the way while the picture is painted.
  useLayoutEffect(() => void (isOpen && ColumnBody.preload()), [isOpen]);
  // Only a press outside the column may move its tabs.
  const isPressed = useSession(
    ({ past }) => past.length === 0 || past.some(({ pressed, tried }) => pressed && tried === undefined),
  );
  const isBrief = useIsEdited() && isPressed && isOpen;
  return (
    <div className={styles.column} data-kind={useColumnKind(isOpen)} data-asks={Boolean(question)}>
      {top}
      <div className={styles.about} data-leads={leads} data-brief={isBrief}>
        {about}
      </div>
      {isOpen && (
        <AfterPicture>
          <FailureBoundary what={strings.inspector}>
            <ColumnBody question={question} />
          </FailureBoundary>
        </AfterPicture>
      )}
    </div>
  );
}

/** What the column shows. The inspector and its editor take all of it. */
export function useColumnKind(isOpen: boolean): 'controls' | 'inspector' | 'code' {
  const { tab } = useTabs();
  const isReading = useOpen(({ lesson }) => lesson !== undefined && lesson.place !== 'lab');
  return tab === 'guide' || isReading || !isOpen ? 'controls' : tab === 'code' ? tab : 'inspector';
}
