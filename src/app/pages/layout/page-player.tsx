/** The player in a card of a topic or a failure. */
import { type ReactNode, useEffect, useEffectEvent } from 'react';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { hasSameText } from '../../../store/lineage.ts';
import controls from '../../../views/ui/controls.module.css';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { playOnPage } from '../../document/navigation/play-on-page.ts';
import { currentPage, type PageRun, useOpen, usePage } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';
import { Player } from '../../player/frame/player.tsx';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { ShareButton } from '../../tools/share/share-button.tsx';
import styles from './page-player.module.css';

interface PagePlayerProps {
  readonly name: string;
  /** undefined: it is not loaded. */
  readonly run: PageRun | undefined;
  /** Not called for a run that returns with the reader's edits. */
  readonly onOpened: (run: PageRun) => void;
  /** The bar above the player. */
  readonly children: ReactNode;
}

export function PagePlayer({ name, run, onOpened, children }: PagePlayerProps) {
  const page = usePage();
  const isOpen = useOpen((state) => run !== undefined && state.pageRun === run);
  const start = useEffectEvent(onOpened);
  // Every navigation closes the page's run, even within this page, so open it again.
  useEffect(() => {
    if (run === undefined || page !== currentPage()) return;
    if (playOnPage(run) === 'fresh') start(run);
  }, [run, page]);
  return (
    <section className={`${controls.card} ${styles.card}`} aria-label={name}>
      <div className={styles.bar}>
        {children}
        {isOpen && <UndoChanges to={run} />}
        {isOpen && <ShareButton />}
      </div>
      <FailureBoundary what={name}>{isOpen && <Player />}</FailureBoundary>
    </section>
  );
}

/** The link of the page's run with the reader's changes; undefined: there are none. */
export function useEditedLink(): string | undefined {
  const run = useOpen((state) => state.pageRun);
  const scenario = useSession(({ simulation }) => simulation.scenario);
  const protocol = useSession(({ simulation }) => simulation.protocol);
  return run && !hasSameText(scenario, run.scenario) ? encodeLink(scenario, protocol) : undefined;
}
