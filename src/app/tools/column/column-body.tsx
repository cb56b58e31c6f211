/** The body of the column. It shows either the inspector, or the history, the result, one try and the settings. */

import { Eraser } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { allSettings, settings } from '#strings/topic-controls.ts';
import * as strings from '#strings/workbench.ts';
import { rootOf } from '../../../store/lineage.ts';
import type { Session } from '../../../store/session/state.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { originOf } from '../../../story/origin.ts';
import { Button } from '../../base/controls/button.tsx';
import { useOpen, usePage } from '../../document/open/open.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { TopicSettings } from '../../player/controls/topic-settings.tsx';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { RowsAfterEdit } from '../../player/history/after-first-edit.tsx';
import { Guide } from '../guide/guide.tsx';
import { InspectorCard } from '../inspector/inspector-card.tsx';
import { useTabs } from '../inspector/use-tabs.ts';
import styles from './column.module.css';

export function ColumnBody({ question }: { readonly question: ReactNode }) {
  const { tabs, tab } = useTabs();
  const isFront = usePage().kind === 'front';
  const isInspecting = tab !== 'guide';
  const inspector = useRef<HTMLElement>(null);
  const inspectButton = useRef<HTMLButtonElement>(null);
  const lastTab = useRef(isInspecting ? tab : 'state');
  const wasInspecting = useRef(isInspecting);
  // On a phone the inspector is below the picture, so scroll to it. Do not scroll during play by hand or a comparison
  // of two events, where the picture must stay visible.
  useEffect(() => {
    if (tab === 'guide') return;
    lastTab.current = tab;
    const { selection } = session.getState();
    const hasVerdict = tab === 'events' && selection?.kind === 'event' && selection.other !== undefined;
    if (tab !== 'hand' && !hasVerdict) inspector.current?.scrollIntoView({ block: 'nearest' });
  }, [tab]);
  // The button that opens or closes the inspector disappears when it is pressed, so move the focus.
  useEffect(() => {
    if (wasInspecting.current !== isInspecting && document.activeElement === document.body)
      (inspector.current?.querySelector<HTMLElement>('[aria-selected="true"]') ?? inspectButton.current)?.focus({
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
  const inspect = () =>
    useUi.setState({ tab: tabs.some(({ id }) => id === lastTab.current) ? lastTab.current : 'state' });
  return (
    <>
      {question && <div className={styles.question}>{question}</div>}
      <div className={styles.story} data-answer-room>
        <Guide hasTries={!question} isForNewcomer={isFront}>
          <button ref={inspectButton} type="button" title={strings.inspectHint} onClick={inspect}>
            {strings.inspect}
          </button>
          <CodeButton />
        </Guide>
      </div>
      <div className={styles.latest}>
        <RowsAfterEdit isCopy />
      </div>
      <section className={styles.settings}>
        <header>
          <h2>{settings}</h2>
          <StartOver />
          <ClearScript />
          <button type="button" onClick={() => useUi.setState({ tab: 'scenario', showsSettings: true })}>
            {allSettings}
          </button>
        </header>
        <TopicSettings />
      </section>
    </>
  );
}

function ClearScript() {
  const isClear = useSession(({ simulation: { scenario } }) => scenario.faults.length + scenario.workload.length === 0);
  const clear = () =>
    session.edit((scenario) => ({ ...scenario, faults: [], workload: [] }), strings.clearScript, { deselects: true });
  return (
    <Button title={strings.clearScriptHint} aria-disabled={isClear} onClick={isClear ? undefined : clear}>
      <Eraser size={14} aria-hidden="true" />
      {strings.clearScript}
    </Button>
  );
}

function CodeButton() {
  return (
    useSession(({ simulation }) => simulation.scenario.code !== undefined) && (
      <button type="button" onClick={() => useUi.setState({ tab: 'code' })}>
        {strings.code}
      </button>
    )
  );
}

/** The button that undoes all edits. It is shown only if the run began as a gallery run or as the page's own run. */
function StartOver() {
  const run = useOpen(({ page, pageRun }) => pageRun ?? (page.kind === 'workbench' ? page.gallery : undefined));
  const start = useSession(galleryStart);
  const isWorkbench = useOpen(({ page }) => page.kind === 'workbench');
  const to = run ?? (isWorkbench ? start : undefined);
  return to && <UndoChanges to={to} />;
}

/**
 * The gallery run that the edits started from. After a reload the address no longer names it, but the undo history
 * does.
 */
function galleryStart({ past, lineage }: Session): Subject | undefined {
  const first = past.find((step) => rootOf(step.lineage) === rootOf(lineage));
  return first && originOf(first).gallery && !originOf(first).isEdited ? first : undefined;
}
