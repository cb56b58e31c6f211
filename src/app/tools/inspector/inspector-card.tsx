/** The inspector's tabs: rules, state, claims, events and the scenario. */

import { X } from 'lucide-react';
import { Tabs } from 'radix-ui';
import * as strings from '#strings/inspector.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { findAssumptionNotes } from '../../../story/outcome/unmet-assumptions.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { TabList } from '../../../views/ui/tabs.tsx';
import { IconButton } from '../../base/controls/button.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { openQuestion } from '../../document/open/open-question.ts';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSession, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useClaims, useFindings } from '../../document/session/use-findings.ts';
import { revealAside } from '../../player/picture/reveal-aside.ts';
import { Guide } from '../guide/guide.tsx';
import { keyClaims } from '../guide/key-claims.ts';
import { Outcome } from '../guide/outcome.tsx';
import { useGalleryRun } from '../guide/use-gallery-run.ts';
import styles from './inspector-card.module.css';
import { useTabs } from './use-tabs.ts';

export const ClaimsPanel = lazy(
  async () => (await import('../../../views/inspector/claims-panel.tsx')).ClaimsPanel,
  Waiting,
);
const ScenarioPanel = lazy(async () => (await import('../scenario/scenario-panel.tsx')).ScenarioPanel, Waiting);
const PlayheadTab = lazy(async () => (await import('./playhead-tabs.tsx')).PlayheadTab, Waiting);
const RulesPanel = lazy(async () => (await import('../rules/rules-panel.tsx')).RulesPanel, Waiting);
const QuestionPanel = lazy(async () => (await import('../find-failure/question-panel.tsx')).QuestionPanel, Waiting);
const HandPanel = lazy(async () => (await import('../by-hand/hand-panel.tsx')).HandPanel, Waiting);
const StepPanel = lazy(async () => (await import('../lesson-editor/step-panel.tsx')).StepPanel, Waiting);
const CodeCard = lazy(async () => (await import('../code/code-card.tsx')).CodeCard, Waiting);

/** `hasGuide`: no column has the things to try, so they are a tab. */
export function InspectorCard({ hasGuide = false }: { readonly hasGuide?: boolean }) {
  const { tabs, tab } = useTabs();
  const canClose = !hasGuide && tabs.some(({ id }) => id === 'guide');
  return (
    <Tabs.Root
      className={`${controls.column} ${styles.card}`}
      value={tab}
      onValueChange={(id) => useUi.setState({ tab: id })}
    >
      <h2 className={controls.unseen}>{strings.inspector}</h2>
      <div className={styles.head}>
        <TabList
          name={strings.inspector}
          choices={tabs.filter(({ id }) => hasGuide || id !== 'guide')}
          className={styles.tabs}
          onPress={(id) => id === 'rules' && revealAside()}
        />
        {canClose && (
          <IconButton
            Icon={X}
            size={17}
            name={strings.closeTheInspector}
            isTitled
            onClick={() => useUi.setState({ tab: 'guide' })}
          />
        )}
      </div>
      <Tabs.Content key={tab} value={tab} className={styles.content} data-tab={tab}>
        <FailureBoundary what={tab}>
          <TabContent tab={tab} />
        </FailureBoundary>
      </Tabs.Content>
      {tab !== 'guide' && (
        <div className={styles.outcome}>
          <Outcome isBrief />
        </div>
      )}
    </Tabs.Root>
  );
}

export function TabContent({ tab }: { readonly tab: string }) {
  if (tab === 'guide') return <Guide />;
  if (tab === 'rules') return <RulesPanel />;
  if (tab === 'code') return <CodeCard />;
  if (tab === 'hand') return <HandPanel />;
  if (tab === 'step') return <StepPanel />;
  if (tab === 'state' || tab === 'events') return <PlayheadTab tab={tab} />;
  if (tab === 'scenario') return <ScenarioPanel />;
  return tab === 'claims' ? <Claims /> : null;
}

/** The claims that matter in this run come first. */
function Claims() {
  const simulation = useSimulation();
  const { trace, protocol, scenario } = simulation;
  const notes = useTask([simulation], findAssumptionNotes).value;
  const findings = useFindings();
  const hasWipe = scenario.faults.some(({ kind, at }) => kind === 'wipe' && at <= findings.reached);
  const all = useClaims();
  const brokenBefore = useSession((state) => state.past)
    .flatMap(({ simulation }) => simulation?.verdicts ?? [])
    .flatMap(({ claim, holds }) => (holds === false ? [claim] : []));
  const claims = [...new Set([...keyClaims(all, brokenBefore, useGalleryRun()?.claims), ...all])];
  const props = { trace, protocol, scenario, notes, hasWipe, onSeek: session.seek };
  return (
    <>
      <Question />
      <ClaimsPanel {...props} findings={findings} claims={claims} onSelectEvent={goToEvent} />
    </>
  );
}

function Question() {
  const question = useUi((state) => state.question);
  const toggle = (isOpen: boolean) => {
    if (!isOpen) useUi.setState({ question: undefined });
    else if (question === undefined) openQuestion();
  };
  return (
    <details
      className={styles.find}
      open={question !== undefined}
      onToggle={(event) => toggle(event.currentTarget.open)}
    >
      <summary>{strings.findAFailure}</summary>
      {question && <QuestionPanel kind={question.kind} />}
    </details>
  );
}

function Waiting() {
  return <p className={controls.nothing}>{strings.loading}</p>;
}
