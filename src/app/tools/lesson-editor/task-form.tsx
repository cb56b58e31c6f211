/** Edits a step's task: its goal, the condition that solves it, and a sample solution. */

import { useId, useMemo } from 'react';
import * as strings from '#strings/lesson-editor.ts';
import { readCondition } from '../../../core/scenario/query/read-query.ts';
import type { Task } from '../../../teach/lesson/lesson.ts';
import { isSolved } from '../../../teach/lesson/truth.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { useSession } from '../../document/session/session.ts';
import styles from './lesson-editor.module.css';
import { Line, QueryLine } from './lines.tsx';
import { runSource } from './moments.ts';

interface TaskFormProps {
  readonly task: Task | undefined;
  readonly onChange: (task: Task) => void;
  readonly onSwitch: () => void;
}

export function TaskForm({ task, onChange, onSwitch }: TaskFormProps) {
  const simulation = useSession((state) => state.simulation);
  const list = useId();
  const { monitors, situations } = simulation.protocol;
  const solved = useMemo(() => {
    if (task === undefined || simulation.status !== 'finished' || !readCondition(task.solved).ok) return undefined;
    const { may: _, ...free } = task; // the author may change anything
    return isSolved(free, simulation, simulation.scenario);
  }, [task, simulation]);
  return (
    <fieldset className={styles.part}>
      <legend className={controls.label}>{strings.task}</legend>
      <Checkbox className={controls.hint} checked={task !== undefined} onChange={onSwitch}>
        {strings.theLearnerChangesTheRun}
      </Checkbox>
      {task !== undefined && (
        <>
          <Line name={strings.whatToDo} value={task.goal} onChange={(goal) => onChange({ ...task, goal })} />
          <QueryLine
            kind="condition"
            name={strings.solvedWhen}
            list={list}
            value={task.solved}
            onChange={(query) => onChange({ ...task, solved: query })}
          />
          <datalist id={list}>
            {monitors.flatMap(({ id, claim }) => [
              <option key={id} value={`claim ${id} broken`} label={strings.broken(claim)} />,
              <option key={`${id} holds`} value={`claim ${id} holds`} label={strings.holds(claim)} />,
            ])}
            {situations.map(({ id, title }) => (
              <option key={id} value={`situation ${id}`} label={title} />
            ))}
          </datalist>
          <div className={controls.row}>
            <span className={controls.hint} role="status">
              {solved === undefined ? '' : solved ? strings.theRunOnThePage : strings.theRunOnThePageDoesNotSolve}
            </span>
            <Button
              disabled={solved !== true}
              title={strings.changeTheRunUntil}
              onClick={() => onChange({ ...task, solution: runSource(simulation) })}
            >
              {task.solution === undefined ? strings.saveThisRun : strings.replaceTheSolutionByThis}
            </Button>
          </div>
        </>
      )}
    </fieldset>
  );
}
