/** A lesson step's text and question in presentation mode. */
import { useLayoutEffect, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { choiceId, letterOf } from '../../../teach/lesson/ids.ts';
import type { Question } from '../../../teach/lesson/lesson.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { RichLine, RichText } from '../../base/controls/rich-text.tsx';
import type { Answering, OpenLesson } from '../../document/open/open-lesson.ts';
import { session } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { gradeOf, reasonFor } from '../lesson-reader/story-question.tsx';
import { answerText } from '../lessons/answer-text.ts';
import { answer } from '../lessons/lessons.ts';
import styles from './presenter.module.css';

/** Once the question is answered, its explanation replaces the step's text. */
export function Words({ open }: { readonly open: OpenLesson }) {
  const named = useNames();
  const { lesson, step, place, answering } = open;
  const { text, question, task } = place === 'end' ? { text: lesson.recap } : (lesson.steps[step] ?? {});
  const isAnswered = question !== undefined && (answering.status === 'wrong' || answering.status === 'told');
  const column = useRef<HTMLElement>(null);
  useSize(column);
  useLayoutEffect(() => shrinkToFit(column.current));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <section ref={column} className={styles.words} aria-label={strings.lesson(lesson.title)} tabIndex={0}>
      {text !== undefined && !isAnswered && <RichText text={text} named={named} />}
      {question !== undefined && <SlideQuestion question={question} answering={answering} />}
      {task !== undefined && <p className={styles.asks}>{named(task.goal)}</p>}
    </section>
  );
}

const FONT_SIZES = [25, 23, 21, 20] as const;

/** A clicker cannot scroll. A text that is too long even in the smallest size gets a wider column. */
function shrinkToFit(column: HTMLElement | null): void {
  if (column === null) return;
  column.toggleAttribute('data-wide', false);
  for (const size of FONT_SIZES) {
    column.style.fontSize = `${size}px`;
    if (column.scrollHeight <= column.clientHeight) return;
  }
  column.toggleAttribute('data-wide', true);
}

/** Pressing a choice shows its result to the audience. */
function SlideQuestion({ question, answering }: { readonly question: Question; readonly answering: Answering }) {
  const named = useNames();
  const truth = answering.status === 'told' ? answering.truth : undefined;
  if ('pick' in question)
    return (
      <>
        <p className={styles.asks}>
          {named(question.question)}{' '}
          {truth !== undefined && <strong>{named(answerText(question, truth, session.getState().simulation))}</strong>}
        </p>
        {truth !== undefined && <p>{named(question.reason)}</p>}
      </>
    );
  const choices = question.choices.map((choice, index) => ({ ...choice, id: choiceId(choice, index) }));
  const explained = choices.find(({ id }) => id === (answering.status === 'wrong' ? answering.given : truth));
  return (
    <>
      <p className={styles.asks}>{named(question.question)}</p>
      <div className={styles.choices}>
        {choices.map(({ id, text }, index) => (
          <button key={id} type="button" data-grade={gradeOf(id, answering)} onClick={() => answer(id)}>
            <b>{letterOf(index).toUpperCase()}</b> {named(text)}
          </button>
        ))}
      </div>
      {explained !== undefined && (
        <p>
          <strong>
            {truth === undefined ? strings.notRight : strings.itIs(letterOf(choices.indexOf(explained)).toUpperCase())}
          </strong>{' '}
          <RichLine
            text={reasonFor(explained, truth === undefined ? 'wrong' : 'right', question, answering)}
            named={named}
          />
        </p>
      )}
    </>
  );
}
