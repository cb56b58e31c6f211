/** The task of a step: whether the run solves it. */

import { useEffect, useMemo, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import type { Task } from '../../../teach/lesson/lesson.ts';
import { solvedAt } from '../../../teach/lesson/solved-at.ts';
import { isSolved } from '../../../teach/lesson/truth.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { currentVeil } from '../../document/session/veil.ts';
import { showSolution, solutionOf, taskDone } from '../lessons/lessons.ts';
import { solutionChanges } from '../lessons/solution-changes.ts';
import { whatIfChoice } from '../lessons/spotlight.ts';
import styles from './story-task.module.css';

/** Whether the current run solves the step's task. Saves the first success, and goes to the moment that decides it. */
export function useIsSolved(open: OpenLesson): boolean {
  const { lesson, step, scenario: given } = open;
  const task = whatIfChoice(open) === undefined ? lesson.steps[step]?.task : undefined;
  const run = useSession(({ simulation, isDragging }) =>
    task !== undefined && !isDragging && simulation.status === 'finished' ? simulation : undefined,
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
    session.stop(at);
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
        {task.solution !== undefined && <Button onClick={showSolution}>{strings.showASolution}</Button>}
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
