/** Answers "Is this change safe?": the student tries steps on the changed algorithm, and hands in the run. */

import { useEffect, useMemo, useState } from 'react';
import * as strings from '#strings/practice-exam.ts';
import * as pageStrings from '#strings/practice-page.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { ExamAction, ExamStep } from '../../../core/questions/exam.ts';
import {
  breachIn,
  codeOf,
  MAX_OWN_STEPS,
  playAnswer,
  type RunForm,
  SAFE,
  unsafeAnswer,
} from '../../../teach/practice/exam/own-run.ts';
import { stepListOf } from '../../../teach/practice/exam/sheet.ts';
import { toldIn } from '../../../teach/practice/exam/tell-step.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { keepEntries, readEntries } from './drafts.ts';
import exam from './exam.module.css';
import styles from './practice.module.css';
import { SheetView } from './sheet-view.tsx';

interface RunBuilderProps {
  readonly form: RunForm;
  readonly draftKey: string;
  readonly onAnswer: (given: string) => void;
  readonly canGiveUp: boolean;
}

export function RunBuilder({ form, draftKey, onAnswer, canGiveUp }: RunBuilderProps) {
  const [codes, setCodes] = useState(() => readEntries(draftKey));
  useEffect(() => keepEntries(draftKey, codes), [draftKey, codes]);
  const answer = unsafeAnswer(codes);
  const play = useMemo(() => playAnswer(form, answer), [form, answer]);
  const breach = useMemo(() => breachIn(form, play), [form, play]);
  const { length } = codes;
  const isFull = length === MAX_OWN_STEPS;
  return (
    <>
      <p className={styles.note}>{strings.howToBreak}</p>
      <NextStep
        actions={isFull ? [] : play.actions()}
        onStep={(step) => setCodes([...codes, codeOf(play, step)])}
        onUndo={length > 0 ? () => setCodes(codes.slice(0, -1)) : undefined}
      />
      <SheetView
        tables={play.tables()}
        before={play.tables(Math.max(length - 1, 0))}
        list={stepListOf(play)}
        current={length}
      />
      <p role="status">
        {toldIn(play, length)}{' '}
        <strong>{breach ? strings.yourRunBreaks(breach) : isFull && strings.noMoreSteps(length)}</strong>
      </p>
      <div className={styles.answers}>
        <button type="button" className={styles.choice} onClick={() => onAnswer(SAFE)}>
          {strings.itIsSafe}
        </button>
        <button
          type="button"
          className={breach ? `${controls.button} ${controls.primary}` : styles.choice}
          onClick={() => onAnswer(answer)}
        >
          {breach ? strings.unsafeByRun : strings.unsafeWithoutRun}
        </button>
        {canGiveUp && (
          <button type="button" className={styles.quiet} onClick={() => onAnswer('')}>
            {pageStrings.showTheAnswer}
          </button>
        )}
      </div>
    </>
  );
}

interface NextStepProps {
  readonly actions: readonly ExamAction[];
  readonly onStep: (step: ExamStep) => void;
  readonly onUndo: (() => void) | undefined;
}

/** Its controls stay in place and enabled, so that they keep the focus from step to step. */
function NextStep({ actions, onStep, onUndo }: NextStepProps) {
  const [chosen, setChosen] = useState<string>();
  const [to, setTo] = useState<readonly ProcessId[]>([]);
  const action = actions.find(({ id }) => id === chosen) ?? actions[0];
  const take = () => {
    if (action) onStep({ action: action.id, to });
    setTo([]);
  };
  return (
    <div className={exam.nextStep}>
      <Select
        aria-label={strings.nextStep}
        value={action?.id}
        choices={actions.map(({ id, title = '' }) => ({ id, title }))}
        onChoose={setChosen}
      />
      {actions.some(({ among }) => among) && (
        <fieldset className={styles.answers} aria-label={strings.reaches}>
          {action?.among && strings.reaches}
          {action?.among?.map((id) => (
            <Checkbox
              key={id}
              className={styles.choice}
              checked={to.includes(id)}
              onChange={() => setTo(to.includes(id) ? to.filter((one) => one !== id) : [...to, id])}
            >
              {id}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <div className={styles.answers}>
        <Button aria-disabled={!action} onClick={take}>
          {strings.takeStep}
        </Button>
        <Button aria-disabled={!onUndo} onClick={onUndo}>
          {strings.undo}
        </Button>
      </div>
    </div>
  );
}
