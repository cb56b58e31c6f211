/** Edits a step's question: multiple choice, or picking a process, link or event. */

import { Plus, X } from 'lucide-react';
import { useId, useState } from 'react';
import * as strings from '#strings/lesson-editor.ts';
import type { NamedRun } from '../../../story/names.ts';
import { queryFor } from '../../../story/staging/name-event.ts';
import type { Choice, ChoiceQuestion, LessonStep, PickQuestion, Question } from '../../../teach/lesson/lesson.ts';
import { MAX_CHOICES } from '../../../teach/lesson/limits.ts';
import { isName, pressNamed, shownPress } from '../../../teach/lesson/press-names.ts';
import { reasonForAnyOther, withReasonForAnyOther } from '../../../teach/lesson/wrong-presses.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { answerFrom } from '../lessons/picked-answer.ts';
import { stepNames } from '../lessons/step-scenario.ts';
import { ChoiceOutcome } from './choice-outcome.tsx';
import styles from './lesson-editor.module.css';
import { Line, QueryLine } from './lines.tsx';
import { unknownName } from './missing.ts';
import { kindOf, withKind, withRunDeciding } from './switches.ts';

const KINDS = [
  ['none', strings.noQuestion],
  ['choices', strings.choices],
  ['process', strings.pressAProcess],
  ['link', strings.pressALink],
  ['event', strings.pressAnEvent],
] as const;

interface FormProps<Asked extends Question> {
  readonly question: Asked;
  readonly onChange: (question: Question) => void;
}

interface StepProps {
  readonly step: LessonStep;
  readonly onChange: (step: LessonStep) => void;
}

export function QuestionForm({ step, onChange: onStep }: StepProps) {
  const { question } = step;
  const onChange = (next: Question) => onStep({ ...step, question: next });
  return (
    <fieldset className={styles.part}>
      <legend className={controls.label}>{strings.question}</legend>
      <Select
        aria-label={strings.kindOfQuestion}
        value={kindOf(question)}
        choices={KINDS.map(([id, title]) => ({ id, title }))}
        onChoose={(id) => onStep(withKind(step, id, id === 'none' || id === 'choices' ? '' : selected(id)))}
      />
      {question !== undefined && (
        <>
          <Line
            name={strings.question}
            value={question.question}
            onChange={(text) => onChange({ ...question, question: text })}
          />
          {'choices' in question ? (
            <Choices question={question} onChange={onChange} />
          ) : (
            <>
              <Answer question={question} run={stepNames({ steps: [step] }, 0)} onChange={onChange} />
              <Line
                name={strings.reasonForWrongPress}
                value={reasonForAnyOther(question) ?? ''}
                onChange={(reason) => onChange(withReasonForAnyOther(question, reason))}
              />
            </>
          )}
          <Line
            name={strings.reason}
            value={question.reason}
            onChange={(reason) => onChange({ ...question, reason })}
          />
        </>
      )}
    </fieldset>
  );
}

function Choices({ question, onChange }: FormProps<ChoiceQuestion>) {
  const name = useId();
  const { choices } = question;
  const isDecidedByRun = choices.some(({ right }) => typeof right === 'string');
  const set = (next: readonly Choice[]) => onChange({ ...question, choices: next });
  const change = (place: number, by: Partial<Choice>) =>
    set(choices.map((choice, index) => (index === place ? { ...choice, ...by } : choice)));
  return (
    <>
      {choices.map((choice, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: choices are identified by position here
        <div key={index} className={styles.choice}>
          {!isDecidedByRun && (
            <input
              type="radio"
              name={name}
              aria-label={strings.choiceIsRight(index + 1)}
              title={strings.theRightAnswer}
              checked={choice.right === true}
              onChange={() => set(withCorrectChoice(choices, index))}
            />
          )}
          <Line name={strings.choice(index + 1)} value={choice.text} onChange={(text) => change(index, { text })} />
          {choices.length > 2 && (
            <IconButton
              Icon={X}
              size={14}
              name={strings.deleteChoice(index + 1)}
              onClick={() => set(choices.toSpliced(index, 1))}
            />
          )}
          {isDecidedByRun && (
            <QueryLine
              kind="condition"
              name={strings.choiceIsRightWhen(index + 1)}
              value={typeof choice.right === 'string' ? choice.right : ''}
              onChange={(right) => change(index, { right })}
            />
          )}
          <ChoiceOutcome choice={choice} place={index + 1} onChange={(next) => set(choices.with(index, next))} />
        </div>
      ))}
      <div className={controls.row}>
        <Button
          disabled={choices.length >= MAX_CHOICES}
          onClick={() => set([...choices, isDecidedByRun ? { text: '', right: '' } : { text: '' }])}
        >
          <Plus size={14} aria-hidden="true" />
          {strings.addAChoice}
        </Button>
        <Checkbox
          className={controls.hint}
          checked={isDecidedByRun}
          onChange={(checked) => set(withRunDeciding(choices, checked))}
        >
          {strings.theRunDecidesWhichAnswer}
        </Checkbox>
      </div>
    </>
  );
}

/** Marks one choice as the only correct one. */
function withCorrectChoice(choices: readonly Choice[], place: number): readonly Choice[] {
  return choices.map(({ right: _, ...choice }, index) => (index === place ? { ...choice, right: true } : choice));
}

/** The field shows display names, as the picture does. The lesson stores ids, which are the same in every language. */
function Answer({ question, run, onChange }: FormProps<PickQuestion> & { readonly run: NamedRun }) {
  const { pick, answer } = question;
  const selection = useSession((state) => state.selection);
  const selectedAnswer = selection === undefined ? '' : selected(pick);
  const [typed, setTyped] = useState<string>();
  const idOf = (text: string) => (pick === 'event' ? undefined : pressNamed(pick, text, run));
  const isTyped = typed !== undefined && (idOf(typed) ?? typed) === answer;
  const shown = isTyped ? typed : idOf(answer) === answer ? shownPress(answer, run) : answer;
  return (
    <div className={styles.choice}>
      <QueryLine
        kind={pick === 'event' ? 'event' : isName(answer) ? undefined : 'value'}
        name={strings.rightAnswer}
        error={unknownName(question, run)}
        value={shown}
        onChange={(text) => {
          setTyped(text);
          onChange({ ...question, answer: idOf(text) ?? text });
        }}
      />
      <Button
        disabled={selectedAnswer === ''}
        title={strings.selectTheRight(pick)}
        onClick={() => onChange({ ...question, answer: selectedAnswer })}
      >
        {strings.useTheSelected(pick)}
      </Button>
    </div>
  );
}

/** The current selection as an answer, or empty if it is of another kind. */
function selected(pick: PickQuestion['pick']): string {
  const { selection, simulation } = session.getState();
  if (pick === 'event') return selection?.kind === 'event' ? queryFor(simulation, selection.event) : '';
  return answerFrom(pick, selection, simulation.trace.lanes) ?? '';
}
