/** The task of a step: whether the run solves it, and the controls for what may be changed. */

import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { allows } from '../../../teach/lesson/figures-of-step.ts';
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import type { Part, Task } from '../../../teach/lesson/lesson.ts';
import { solvedAt } from '../../../teach/lesson/solved-at.ts';
import { isSolved } from '../../../teach/lesson/truth.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useOpen } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { currentVeil } from '../../document/session/veil.ts';
import { showSolution, solutionOf, taskDone } from '../lessons/lessons.ts';
import { solutionChanges } from '../lessons/solution-changes.ts';
import { whatIfChoice } from '../lessons/spotlight.ts';
import { ModelMenu } from '../scenario/model-menu.tsx';
import { Seed } from '../scenario/seed.tsx';
import styles from './story-task.module.css';

const OptionsEditor = lazy(async () => (await import('../scenario/options-editor.tsx')).OptionsEditor);
const NetworkEditor = lazy(async () => (await import('../scenario/network-editor.tsx')).NetworkEditor);
const FlawSwitches = lazy(async () => (await import('../rules/flaw-switches.tsx')).FlawSwitches);
const Processes = lazy(async () => (await import('../scenario/scenario-panel.tsx')).Processes);
const ScenarioText = lazy(async () => (await import('../scenario/scenario-panel.tsx')).ScenarioText);

/** Whether the current run solves the step's task. Saves the first success, and goes to the moment that decides it. */
export function useIsSolved(open: OpenLesson): boolean {
  const { lesson, step, scenario: given } = open;
  const task = whatIfChoice(open) === undefined ? lesson.steps[step]?.task : undefined;
  const run = useSession(({ simulation, dragBase }) =>
    task !== undefined && dragBase === undefined && simulation.status === 'finished' ? simulation : undefined,
  );
  const at = useMemo(
    () => (task !== undefined && run !== undefined && isSolved(task, run, given) ? solvedAt(task, run) : undefined),
    [task, run, given],
  );
  const shownAt = useRef(at);
  useEffect(() => {
    const isNew = at !== shownAt.current;
    shownAt.current = at;
    if (at === undefined) return;
    taskDone();
    if (!isNew || currentVeil() !== undefined) return;
    session.play(false);
    session.seek(at);
  }, [at]);
  return at !== undefined;
}

interface GoalProps {
  readonly task: Task;
  readonly open: OpenLesson;
  readonly isSolved: boolean;
}

export function Goal({ task, open, isSolved }: GoalProps) {
  const { lesson, step, progress } = open;
  const done = progress.tasks.includes(keyOfStep(lesson, step));
  const shown = progress.shown.includes(keyOfStep(lesson, step));
  const named = useNames();
  return (
    <div className={styles.goal} data-solved={isSolved}>
      <p>
        <strong>{strings.yourTask}</strong> {named(task.goal)}
      </p>
      <div className={controls.row}>
        <span role="status">
          {isSolved ? strings.thisRunDoes : done ? strings.doneBeforeThisRunDoes : strings.notYet}
        </span>
        {task.solution !== undefined && (
          <button type="button" className={controls.button} onClick={showSolution}>
            {strings.showASolution}
          </button>
        )}
        {task.solution !== undefined && !done && (
          <span className={controls.hint}>{shown ? strings.solutionWasShown : strings.solutionEarnsNoPoints}</span>
        )}
      </div>
      <SolutionChanges open={open} />
    </div>
  );
}

/** Shown for as long as the run is the task's solution. */
function SolutionChanges({ open }: { readonly open: OpenLesson }) {
  const solution = useMemo(() => solutionOf(open), [open]);
  const scenario = useScenario();
  const protocol = useSession((state) => state.simulation.protocol);
  const changes = isWrittenAlike(scenario, solution) ? solutionChanges(open.scenario, scenario, protocol) : [];
  return (
    <ul className={styles.changes} aria-live="polite">
      {[...new Set(changes)].map((change) => (
        <li key={change}>{change}</li>
      ))}
    </ul>
  );
}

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
