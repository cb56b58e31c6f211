/** The controls for what a learner may change: in a task, and once the lesson is finished. */

import type { ReactNode } from 'react';
import * as strings from '#strings/lessons.ts';
import type { Setting } from '../../../core/sim/protocol/controls.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { allows } from '../../../teach/lesson/figures-of-step.ts';
import type { Part, Task } from '../../../teach/lesson/lesson.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useOpen } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { TopicSettings } from '../../player/controls/topic-settings.tsx';
import { Outcome } from '../guide/outcome.tsx';
import { ModelMenu } from '../scenario/model-menu.tsx';
import { Seed } from '../scenario/seed.tsx';
import styles from './story-task.module.css';

const OptionsEditor = lazy(async () => (await import('../scenario/options-editor.tsx')).OptionsEditor);
const NetworkEditor = lazy(async () => (await import('../scenario/network-editor.tsx')).NetworkEditor);
const FlawSwitches = lazy(async () => (await import('../rules/flaw-switches.tsx')).FlawSwitches);
const Processes = lazy(async () => (await import('../scenario/scenario-panel.tsx')).Processes);
const ScenarioText = lazy(async () => (await import('../scenario/scenario-panel.tsx')).ScenarioText);

/** Faults and code are changed in the picture. Where a task allows everything, the other parts are folded. */
export function TaskControls({ task }: { readonly task: Task }) {
  const { options, flaws } = useSession((state) => state.simulation.protocol);
  const showsListing = useOpen(({ lesson: open }) => open?.lesson.steps[open.step]?.look.views?.includes('rules'));
  const fold = (part: Part, title: string, content: ReactNode) =>
    allows(task, part) && (
      <details className={styles.part} open={task.may !== undefined}>
        <summary>{title}</summary>
        {content}
      </details>
    );
  return (
    <div className={styles.controls}>
      <TopicSettings className={styles.topic} only={(setting) => showsSetting(task, setting)} />
      {allows(task, 'faults') && <p className={styles.how}>{strings.howToAddFaults}</p>}
      {options.length > 0 && fold('options', strings.options, <OptionsEditor />)}
      {flaws.length > 0 && !showsListing && fold('rules', strings.rules, <FlawSwitches />)}
      {fold(
        'network',
        strings.network,
        <>
          <NetworkEditor />
          <ModelMenu />
        </>,
      )}
      {fold('processes', strings.processes, <Processes />)}
      {fold('seed', strings.seed, <Seed />)}
      {fold(
        'workload',
        strings.requests,
        <>
          <p className={styles.how}>{strings.howToAddRequests}</p>
          <ScenarioText />
        </>,
      )}
    </div>
  );
}

/** A task that names its parts has their editors open, and those have every setting but a clock's. */
function showsSetting(task: Task, setting: Setting): boolean {
  return 'clock' in setting ? allows(task, 'faults') : task.may === undefined && !('runs' in setting);
}

/** A last question that was skipped still hides the run, so an edit would show nothing. */
export function FreeControls({ open }: { readonly open: OpenLesson }) {
  return (
    useUi(({ asking }) => asking === undefined) && (
      <>
        <div className={styles.controls}>
          <TopicSettings className={styles.topic} />
        </div>
        <AnswerToChanges open={open} />
      </>
    )
  );
}

/** It comes last, so that it moves no control. */
export function AnswerToChanges({ open }: { readonly open: OpenLesson }) {
  return (
    useSession(({ simulation }) => !isSameScenario(simulation.scenario, open.scenario)) && (
      <div className={styles.answer} data-answer-room>
        <Outcome isBrief={false} />
      </div>
    )
  );
}
