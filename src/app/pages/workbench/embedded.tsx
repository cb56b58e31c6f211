/** The lab inside another page: a lesson, or the player with a link to the workbench. */

import { ExternalLink } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { guide } from '#strings/inspector.ts';
import * as strings from '#strings/pages.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { withPlayhead } from '../../../core/scenario/link/link-view.ts';
import { isPastEnd } from '../../../store/live.ts';
import { runTitle } from '../../../story/title.ts';
import shared from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { EMBEDDED_VIEW, REPORTS_SCORE } from '../../base/browser/embed.ts';
import { currentHash, pageAddress } from '../../base/browser/page-address.ts';
import { useOpen } from '../../document/open/open.ts';
import { useSession, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { Player } from '../../player/frame/player.tsx';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { revealAside } from '../../player/picture/reveal-aside.ts';
import { AboutRun } from '../../tools/column/about-run.tsx';
import { Column } from '../../tools/column/column.tsx';
import styles from './embedded.module.css';
import { leaveFocusToHost, leaveScrollingToHost, playOnlyInView } from './host-page.ts';

const Lesson = lazy(async () => (await import('./embedded-lesson.tsx')).EmbeddedLesson);

/** `children`: the page of a lesson. They are not rendered for a run. */
export function Embedded({ children }: { readonly children: ReactNode }) {
  const learning = useOpen((state) => state.lesson !== undefined);
  useEffect(playOnlyInView, []);
  useEffect(leaveScrollingToHost, []);
  if (!learning) return <Run />;
  return REPORTS_SCORE ? <Lesson>{children}</Lesson> : children;
}

function Run() {
  useEffect(leaveFocusToHost, []);
  const title = useSession(({ simulation: { scenario, protocol } }) => runTitle(scenario, protocol));
  const isEdited = useSession(({ past }) => past.length > 0);
  const pausedAt = useWithPlayhead(({ playing, cursor }) => (playing ? undefined : Math.round(cursor)));
  const scenario = useSession((state) => state.simulation.scenario);
  const protocol = useSession((state) => state.simulation.protocol);
  const link = isEdited || isPastEnd({ scenario }) ? encodeLink(scenario, protocol) : currentHash();
  const [hasDetails, setDetails] = useState(() => useUi.getState().tab === 'code');
  const toggleDetails = () => {
    flushSync(() => setDetails(!hasDetails));
    revealAside();
  };
  const icon = `${shared.button} ${shared.plain} ${styles.icon}`;
  return (
    <main className={styles.frame} aria-label={strings.lightcone(title)}>
      <h1 className={shared.unseen}>{title}</h1>
      <Player
        view={EMBEDDED_VIEW && { pane: EMBEDDED_VIEW === 'figure' ? 'stage' : EMBEDDED_VIEW }}
        aside={hasDetails && <Column about={<AboutRun />} />}
        actions={
          <>
            <UndoChanges />
            <button
              type="button"
              className={`${shared.button} ${styles.guide}`}
              title={strings.details}
              aria-pressed={hasDetails}
              onClick={toggleDetails}
            >
              {guide}
            </button>
            <a
              className={icon}
              href={pageAddress(pausedAt ? withPlayhead(link, pausedAt) : link)}
              aria-label={strings.openInTheWorkbench}
              title={strings.openInTheWorkbench}
              target="_blank"
              rel="noreferrer"
            >
              <ExternalLink size={16} aria-hidden="true" />
            </a>
          </>
        }
      />
    </main>
  );
}
