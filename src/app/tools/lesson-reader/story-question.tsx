/**
 * A step's question. Each wrong answer has its own explanation. The correct one is revealed only when found or
 * requested.
 */

import { useEffect, useId, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { choiceId, letterOf } from '../../../teach/lesson/ids.ts';
import type { Choice, ChoiceQuestion, PickQuestion, Question } from '../../../teach/lesson/lesson.ts';
import { reasonForPress } from '../../../teach/lesson/wrong-presses.ts';
import { RichLine } from '../../base/controls/rich-text.tsx';
import type { Answering } from '../../document/open/open-lesson.ts';
import { session } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { answerText } from '../lessons/answer-text.ts';
import { PICK_PROMPTS } from '../lessons/picked-answer.ts';
import styles from './story-question.module.css';

interface QuestionProps<Kind extends Question> {
  readonly question: Kind;
  readonly answering: Answering;
  /** The selected answer, before it is submitted. */
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

export function StoryQuestion({ question, ...props }: QuestionProps<Question>) {
  const named = useNames();
  const box = useRef<HTMLFieldSetElement>(null);
  const { answering } = props;
  useEffect(() => {
    const grade = answering.status === 'told' ? 'right' : answering.status;
    box.current?.querySelector(`[data-grade="${grade}"]`)?.scrollIntoView({ block: 'nearest' });
  }, [answering]);
  return (
    <fieldset ref={box} className={styles.question}>
      <legend>{named(question.question)}</legend>
      {'pick' in question ? (
        <PickedAnswer question={question} {...props} />
      ) : (
        <Choices question={question} {...props} />
      )}
      {answering.status === 'told' && answering.truth === undefined && <p role="status">{strings.inThisRunNoAnswer}</p>}
    </fieldset>
  );
}

function Choices({ question, answering, chosen, onChoose }: QuestionProps<ChoiceQuestion>) {
  const name = useId();
  const named = useNames();
  const isRevealed = answering.status === 'told';
  return question.choices.map((choice, index) => {
    const id = choiceId(choice, index);
    const grade = gradeOf(id, answering);
    return (
      <div key={id} className={styles.choice} data-grade={grade}>
        <label>
          {/* Not `disabled`: it must keep the focus, so that Enter continues. */}
          <input
            type="radio"
            name={name}
            aria-disabled={isRevealed}
            checked={(answering.given ?? chosen) === id}
            onChange={() => isRevealed || onChoose(id)}
          />
          <b aria-hidden="true">{letterOf(index).toUpperCase()}</b>
          {named(choice.text)}
        </label>
        <p className={styles.reason} aria-live="polite">
          {grade !== undefined && (
            <>
              <strong>{verdictOn(grade, answering)}</strong>{' '}
              <RichLine text={reasonFor(choice, grade, question, answering)} named={named} />
            </>
          )}
        </p>
      </div>
    );
  });
}

export function gradeOf(id: string, answering: Answering): 'right' | 'wrong' | undefined {
  if (answering.status === 'told' && answering.truth === id) return 'right';
  return answering.given === id && answering.status !== 'checking' ? 'wrong' : undefined;
}

/** A wrong choice's explanation describes its what-if run, if it has one, and is hidden once the real run is back. */
export function reasonFor(choice: Choice, grade: 'right' | 'wrong', question: Question, answering: Answering): string {
  const { reason = '', run } = choice;
  if (grade === 'right') return `${reason} ${question.reason}`.trim();
  return run === undefined || answering.status === 'wrong' ? reason : '';
}

function verdictOn(grade: 'right' | 'wrong', answering: Answering): string {
  if (grade === 'wrong') return strings.notRight;
  return answering.status === 'told' && answering.isRight ? strings.right : strings.thisIsTheAnswer;
}

/** A question that is answered by selecting something in the figure. */
function PickedAnswer({ question, answering, chosen }: QuestionProps<PickQuestion>) {
  const named = useNames();
  const say = (id: string) => named(answerText(question, id, session.getState().simulation));
  const given = answering.status === 'told' ? answering.given : (chosen ?? answering.given);
  const truth = answering.status === 'told' ? answering.truth : undefined;
  const isRight = answering.status === 'told' && answering.isRight;
  const isWrong = !isRight && given !== undefined && gradeOf(given, answering) === 'wrong';
  const reason = isRight ? question.reason : isWrong && reasonForPress(question, given, session.getState().simulation);
  return (
    <>
      <div className={styles.choice} data-grade={isRight ? 'right' : isWrong ? 'wrong' : undefined}>
        <output data-empty={given === undefined}>
          {given === undefined ? PICK_PROMPTS[question.pick] : say(given)}
        </output>
        <p className={styles.reason} aria-live="polite">
          {(isRight || isWrong) && <strong>{isRight ? strings.right : strings.notRight}</strong>}
          {reason && <RichLine text={` ${reason}`} named={named} />}
        </p>
      </div>
      <div aria-live="polite">
        {truth !== undefined && !isRight && (
          <p className={`${styles.choice} ${styles.truth}`} data-grade="right">
            <strong>{strings.itIs(say(truth).replace(/\.$/, ''))}</strong>{' '}
            <RichLine text={question.reason} named={named} />
          </p>
        )}
      </div>
    </>
  );
}
