/** Edits the feedback for a choice: its explanation and, for a wrong choice, an optional what-if run. */

import * as strings from '#strings/lesson-editor.ts';
import type { Choice } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { session } from '../../document/session/session.ts';
import { currentStep } from './draft.ts';
import styles from './lesson-editor.module.css';
import { Line } from './lines.tsx';
import { runSource } from './moments.ts';

interface ChoiceOutcomeProps {
  readonly choice: Choice;
  /** From 1. */
  readonly place: number;
  readonly onChange: (choice: Choice) => void;
}

export function ChoiceOutcome({ choice, place, onChange }: ChoiceOutcomeProps) {
  const { run, at: _, until: __, ...bare } = choice;
  return (
    <div className={styles.outcome}>
      <Line
        name={strings.reasonForChoice(place)}
        value={choice.reason ?? ''}
        onChange={(reason) => onChange({ ...choice, reason })}
      />
      {choice.right !== true && (
        <Checkbox
          className={controls.hint}
          title={strings.changeTheRunFirst}
          checked={run !== undefined}
          onChange={(checked) => onChange(checked ? { ...bare, ...captureRun() } : bare)}
        >
          {run === undefined ? strings.playTheRunOnThePage : strings.playsItsOwnRun}
        </Checkbox>
      )}
    </div>
  );
}

/** The current run as a what-if. It ends at the playhead if that is after the question. */
function captureRun(): Pick<Choice, 'run' | 'until'> {
  const { simulation, cursor } = session.getState();
  const { at = 0, askAt = at } = currentStep()?.look ?? {};
  const run = runSource(simulation);
  return Math.round(cursor) > askAt ? { run, until: Math.round(cursor) } : { run };
}
