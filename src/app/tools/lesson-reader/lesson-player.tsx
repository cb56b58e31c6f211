/** The player as configured by a lesson step, used both in the story and in presentation mode. */
import { useEffect, useLayoutEffect, useState } from 'react';
import * as strings from '#strings/lessons.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { allows, type Panel, viewsOfStep } from '../../../teach/lesson/figures-of-step.ts';
import { ClaimList } from '../../../views/inspector/claims-panel.tsx';
import controls from '../../../views/ui/controls.module.css';
import { useMediaQuery } from '../../base/browser/use-media-query.ts';
import { Button } from '../../base/controls/button.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { useOpen } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSession, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useClaims, useFindings } from '../../document/session/use-findings.ts';
import { useNames } from '../../document/session/use-names.ts';
import { Player, type PlayerProps } from '../../player/frame/player.tsx';
import { UndoButton } from '../../player/frame/undo-changes.tsx';
import { TabContent } from '../inspector/inspector-card.tsx';
import { restoreStep } from '../lessons/lessons.ts';
import { whatIfChoice } from '../lessons/spotlight.ts';
import { reachesQuestion, stepSpan } from './step-span.ts';
import styles from './story.module.css';

/** These screens fit only one view, and the step's text replaces the player's caption. */
const SMALL_SCREEN = '(max-width: 800px), (max-height: 560px)';
/** Unlike a scene, the history does not grow with its box, and would be too small for a class. */
const HISTORY_SCALE = 1.7;

/** For a slide, which has the step's text beside it. */
export function LessonPlayer({ open, onStep }: Pick<PlayerProps, 'onStep'> & { readonly open: OpenLesson }) {
  return (
    <div className={`${controls.card} ${styles.slide}`}>
      <Player {...useStepPlayer(open)} onStep={onStep} />
    </div>
  );
}

/** Shows the step's views, and returns the parts of the player that the step chooses. */
export function useStepPlayer(open: OpenLesson): PlayerProps {
  const { lesson, step } = open;
  const protocol = useSession((state) => state.simulation.protocol);
  // Nothing may appear in the strip while a fault is dragged on it.
  const scenario = useSession(({ simulation }) => simulation.scenario);
  const asking = useUi((state) => state.asking);
  const isPartial = useUi((state) => state.shownOnly !== undefined);
  const named = useNames();
  const isSmall = useMediaQuery(SMALL_SCREEN);
  const isPresenting = useOpen((state) => state.isPresenting);
  const showsHistory = useUi((state) => state.pane === 'stage' && state.figure === 'history');
  const [swappedAt, setSwappedAt] = useState<number>();
  const { pane, figure, panel, isPanelFirst } = viewsOfStep(
    lesson,
    step,
    { protocol, scenario },
    isSmall || isPresenting,
  );
  const isInspecting = open.place === 'lab' && !isPresenting;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the learner's own choice of a view lasts for one step
  useLayoutEffect(() => {
    if (!isInspecting) useUi.setState({ pane, figure });
  }, [pane, figure, step, open.scenario, open.answering, isInspecting]);

  const task = lesson.steps[step]?.task;
  const whatIf = whatIfChoice(open);
  const isChanged = !isSameScenario(scenario, open.scenario) && whatIf === undefined;
  const isFree = asking === undefined && (task !== undefined || isChanged);
  const isStopped = isChanged && asking !== undefined && asking !== 'event';
  useEffect(() => {
    if (isStopped) session.tell(strings.stopsForQuestion);
  }, [isStopped]);
  // A small screen has room for the fault track only in a task.
  const hasFaults = isFree && (task === undefined ? !isSmall : allows(task, 'faults'));
  const showsPanel = panel !== undefined && isSmall && isPanelFirst !== (swappedAt === step);
  const swap = () => setSwappedAt(swappedAt === step ? undefined : step);
  const above = whatIf !== undefined && (
    <p className={styles.supposed}>
      <strong>{strings.ifThatWereSo}</strong> {named(whatIf.text)}
    </p>
  );
  if (isInspecting) return { above };
  return {
    above,
    sentence: isSmall || isPartial || (!isFree && whatIf === undefined && reachesQuestion(open)) ? false : undefined,
    span: isFree || asking === 'event' ? undefined : stepSpan(open),
    hasFaults,
    hasTools:
      (asking === undefined || asking === 'later') &&
      (open.place === 'end' || (task ? hasFaults || allows(task, 'workload') : !isSmall)),
    expectsFaults: !isSmall,
    pictureScale: isPresenting && !isSmall && showsHistory ? HISTORY_SCALE : undefined,
    actions: isChanged && <UndoButton onClick={restoreStep} />,
    picture: showsPanel && <StepPanel panel={panel} />,
    below: panel !== undefined && !isSmall && <StepPanel panel={panel} />,
    tools: panel !== undefined && isSmall && (
      <Button aria-pressed={showsPanel} onClick={swap}>
        {TITLES[panel]}
      </Button>
    ),
  };
}

const TITLES = {
  code: strings.code,
  rules: strings.rules,
  claims: strings.claims,
  state: strings.state,
  events: strings.events,
  scenario: strings.scenario,
};

function StepPanel({ panel }: { readonly panel: Panel }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <section className={styles.panel} data-kind={panel} aria-label={TITLES[panel]} tabIndex={0}>
      <h2 className={controls.unseen}>{TITLES[panel]}</h2>
      <FailureBoundary key={panel} what={TITLES[panel]}>
        {panel === 'claims' ? <Claims /> : <TabContent tab={panel} />}
      </FailureBoundary>
    </section>
  );
}

/** Broken claims come first. */
function Claims() {
  const { trace, protocol, scenario } = useSimulation();
  const claims = useClaims().toSorted((a, b) => Number(b.standing === 'broken') - Number(a.standing === 'broken'));
  return (
    <ClaimList {...{ trace, protocol, scenario, claims }} findings={useFindings()} onSelectEvent={goToEvent} brief />
  );
}
