/** The column below its top: the history, the result, the controls and *Inspect*, or else the inspector. */

import { ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { howToPress } from '#strings/controls.ts';
import { allSettings, settings } from '#strings/topic-controls.ts';
import * as strings from '#strings/workbench.ts';
import { rootOf } from '../../../store/lineage.ts';
import type { Session } from '../../../store/session/state.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { originOf } from '../../../story/origin.ts';
import { useOpen, usePage } from '../../document/open/open.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { TopicActions, TopicSettings } from '../../player/controls/topic-controls.tsx';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { RowsAfterEdit } from '../../player/history/after-first-edit.tsx';
import { Guide } from '../guide/guide.tsx';
import { InspectorCard } from '../inspector/inspector-card.tsx';
import { useTabs } from '../inspector/use-tabs.ts';
import styles from './column.module.css';
import { TriesButton } from './tries-button.tsx';

export function ColumnBody({ question }: { readonly question: ReactNode }) {
  const { tabs, tab } = useTabs();
  const isFront = usePage().kind === 'front';
  const isInspecting = tab !== 'guide';
  const inspector = useRef<HTMLElement>(null);
  const entrance = useRef<HTMLButtonElement>(null);
  const lastTab = useRef(isInspecting ? tab : 'state');
  const wasInspecting = useRef(isInspecting);
  // On a phone the inspector is below the picture. Moves by hand and a verdict on two events leave the picture in view.
  useEffect(() => {
    if (tab === 'guide') return;
    lastTab.current = tab;
    const { selection } = session.getState();
    const hasVerdict = tab === 'events' && selection?.kind === 'event' && selection.other !== undefined;
    if (tab !== 'hand' && !hasVerdict) inspector.current?.scrollIntoView({ block: 'nearest' });
  }, [tab]);
  // The button that opens or closes the inspector goes away with its press.
  useEffect(() => {
    if (wasInspecting.current !== isInspecting && document.activeElement === document.body)
      (inspector.current?.querySelector<HTMLElement>('[aria-selected="true"]') ?? entrance.current)?.focus({
        preventScroll: true,
      });
    wasInspecting.current = isInspecting;
  }, [isInspecting]);
  if (isInspecting)
    return (
      <section ref={inspector} className={styles.inspector} aria-label={strings.inspector}>
        <InspectorCard />
      </section>
    );
  return (
    <>
      {question && <div className={styles.question}>{question}</div>}
      <div className={styles.story} data-answer-room>
        <Guide hasTries={!question} isForNewcomer={isFront} />
      </div>
      <TopicActions className={styles.actions} />
      <div className={styles.latest}>
        <RowsAfterEdit isCopy />
        <p>{howToPress}</p>
        {!question && !isFront && <TriesButton />}
      </div>
      <Settings isFolded={isFront} />
      <div className={styles.foot}>
        <button
          ref={entrance}
          className={styles.entrance}
          type="button"
          title={strings.inspectHint}
          onClick={() =>
            useUi.setState({ tab: tabs.some(({ id }) => id === lastTab.current) ? lastTab.current : 'state' })
          }
        >
          {strings.inspect}
          <ChevronRight size={15} aria-hidden="true" />
        </button>
        <CodeButton />
        <StartOver />
        <button
          type="button"
          className={styles.allSettings}
          onClick={() => useUi.setState({ tab: 'scenario', showsSettings: true })}
        >
          {allSettings}
        </button>
      </div>
    </>
  );
}

/** Only the reader unfolds them, so that no edit moves the actions above them. */
function Settings({ isFolded }: { readonly isFolded: boolean }) {
  if (!isFolded) return <TopicSettings className={styles.settings} />;
  return (
    <details className={styles.settings}>
      <summary>{settings}</summary>
      <TopicSettings />
    </details>
  );
}

function CodeButton() {
  return (
    useSession(({ simulation }) => simulation.scenario.code !== undefined) && (
      <button type="button" className={styles.entrance} onClick={() => useUi.setState({ tab: 'code' })}>
        {strings.code}
        <ChevronRight size={15} aria-hidden="true" />
      </button>
    )
  );
}

/** For a run that the page has prepared. */
function StartOver() {
  const run = useOpen(({ page, pageRun }) => pageRun ?? (page.kind === 'workbench' ? page.gallery : undefined));
  const start = useSession(galleryStart);
  const isWorkbench = useOpen(({ page }) => page.kind === 'workbench');
  const to = run ?? (isWorkbench ? start : undefined);
  return to && <UndoChanges to={to} />;
}

/** After a reload the address no longer names the gallery run, but Undo still knows that the edits began there. */
function galleryStart({ past, lineage }: Session): Subject | undefined {
  const first = past.find((step) => rootOf(step.lineage) === rootOf(lineage));
  return first && originOf(first).gallery && !originOf(first).isEdited ? first : undefined;
}
