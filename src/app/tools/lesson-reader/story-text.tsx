/** A step's text, question and task, and the navigation buttons. */

import { ArrowLeft, ArrowRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { LANGUAGE } from '#language';
import * as strings from '#strings/lessons.ts';
import { nameOf } from '../../../story/names.ts';
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useListener } from '../../../views/ui/use-listener.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { Button } from '../../base/controls/button.tsx';
import { RichText } from '../../base/controls/rich-text.tsx';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { answer, goToPlace, goToStep, showAnswer, tryAgain } from '../lessons/lessons.ts';
import { answerFrom } from '../lessons/picked-answer.ts';
import { isQuestionOpen } from '../lessons/reveal.ts';
import { CourseNote } from '../lms/course-note.tsx';
import { ContinueLink, Ending } from './ending.tsx';
import { StepDots } from './step-dots.tsx';
import { StoryQuestion } from './story-question.tsx';
import { Goal, useIsSolved } from './story-task.tsx';
import styles from './story-text.module.css';
import { AnswerToChanges, FreeControls, TaskControls } from './task-controls.tsx';

interface StoryTextProps {
  readonly open: OpenLesson;
  /** The buttons of the column's last row. */
  readonly foot: ReactNode;
  /** It replaces the inspector, whose button had the focus. */
  readonly isBack: boolean;
}

export function StoryText({ open, foot, isBack }: StoryTextProps) {
  const { lesson, attempt, step, place } = open;
  const shown = lesson.steps[step];
  const aside = useRef<HTMLElement>(null);
  const key = `${attempt} ${step} ${place}`;
  const shownKey = useRef(isBack ? undefined : key);
  // A new step takes the focus, so that a screen reader reads it and Tab goes on to its question.
  useEffect(() => {
    if (shownKey.current !== key)
      aside.current?.querySelector<HTMLElement>('[data-step-text]')?.focus({ preventScroll: true });
    shownKey.current = key;
  }, [key]);
  if (shown === undefined) return null;
  return (
    <aside
      ref={aside}
      className={styles.text}
      aria-label={strings.lesson(lesson.title)}
      data-asks={place !== 'end' && shown.question !== undefined}
      data-controls={place === 'end' ? place : shown.task && 'task'}
    >
      <StepDots count={lesson.steps.length} current={step} />
      {place === 'end' ? <End open={open} /> : <Step key={key} open={open} shown={shown} />}
      {EMBEDDED && <CourseNote />}
      {foot && <div className={styles.foot}>{foot}</div>}
    </aside>
  );
}

function End({ open }: { readonly open: OpenLesson }) {
  return (
    <>
      <div className={styles.words} tabIndex={-1} data-step-text>
        <Ending open={open} />
        <FreeControls open={open} />
      </div>
      <div className={styles.ways}>
        <Back onClick={() => goToPlace('story')} />
        {!EMBEDDED && <ContinueLink open={open} />}
      </div>
    </>
  );
}

function Step({ open, shown }: { readonly open: OpenLesson; readonly shown: LessonStep }) {
  const { lesson, step, answering } = open;
  const { question } = shown;
  const named = useNames();
  const lit = useHighlightedNames();
  const [choice, setChoice] = useState<string>();
  const pressed = useSession(({ selection, simulation }) =>
    question !== undefined && 'pick' in question
      ? answerFrom(question.pick, selection, simulation.trace.lanes)
      : undefined,
  );
  const isAsking = question !== undefined && answering.status !== 'told';
  const task = isAsking ? undefined : shown.task;
  const isSolved = useIsSolved(open);
  const chosen = choice ?? pressed;
  const choose = (id: string | undefined) => {
    if (answering.status === 'wrong') tryAgain();
    setChoice(id);
  };
  const onward = {
    title: step === lesson.steps.length - 1 ? strings.finish : strings.next,
    act: () => goToStep(step + 1),
  };
  const skip = { ...onward, title: strings.skip };
  const [main, small] = ((): readonly [NavAction, NavAction?] => {
    if (!isAsking) return task === undefined || isSolved ? [onward] : [{ ...onward, act: undefined }, skip];
    const isSame = answering.status === 'wrong' && (chosen === undefined || chosen === answering.given);
    if (isSame)
      return [
        { title: strings.tryAgain, act: () => choose(undefined) },
        { title: strings.showTheAnswer, act: showAnswer },
      ];
    const canAnswer = chosen !== undefined && answering.status !== 'checking';
    return [{ title: strings.answer, act: canAnswer ? () => answer(chosen) : undefined }, skip];
  })();
  const back = step === 0 ? undefined : () => goToStep(step - 1);
  useKeys(main.act, back);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <div className={styles.words} tabIndex={0} data-step-text lang={langOf(`lesson:${open.name}`)}>
        <span className={controls.unseen} lang={LANGUAGE}>
          {strings.stepOf(step + 1, lesson.steps.length)}
        </span>
        <div className={styles.said} data-long={shown.text.split('\n\n', 1).join().length > LONG_LEAD}>
          <RichText text={shown.text} named={named} lit={lit} />
        </div>
        {question !== undefined && (
          <StoryQuestion question={question} answering={answering} chosen={chosen} onChoose={choose} />
        )}
        {question !== undefined && <PointsNote open={open} />}
        {task !== undefined && <Goal task={task} open={open} isSolved={isSolved} />}
        {task !== undefined && <TaskControls task={task} />}
        {task !== undefined && <AnswerToChanges open={open} />}
      </div>
      <NavButtons back={back} main={main} small={small} />
    </>
  );
}

function PointsNote({ open: { lesson, step, progress } }: { readonly open: OpenLesson }) {
  const key = keyOfStep(lesson, step);
  if (progress.revealed.includes(key)) return <p className={controls.hint}>{strings.answerWasRevealed}</p>;
  return isQuestionOpen(progress, key) && <p className={controls.hint}>{strings.skipEarnsNoPoints}</p>;
}

/** A first paragraph with more characters than this gets a smaller font. */
const LONG_LEAD = 150;

function useHighlightedNames(): readonly string[] {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useSession((state) => state.simulation.scenario);
  const pointedTo = useUi((state) => state.pointedTo);
  const lit = [...scenario.processes, ...scenario.clients].filter((id) => pointedTo.includes(id));
  return lit.map((id) => nameOf({ protocol, scenario }, id));
}

interface NavAction {
  readonly title: string;
  /** Undefined while the button is disabled. */
  readonly act: Act;
}

type Act = (() => void) | undefined;

function NavButtons({
  back,
  main,
  small,
}: {
  readonly back: Act;
  readonly main: NavAction;
  readonly small: NavAction | undefined;
}) {
  return (
    <div className={styles.ways}>
      <Back onClick={back} />
      {small !== undefined && (
        <Button look="plain" className={styles.small} onClick={small.act}>
          {small.title}
        </Button>
      )}
      {/* Not `disabled`: it keeps the focus while an answer is checked. */}
      <Button look="primary" aria-disabled={main.act === undefined} onClick={main.act}>
        {main.title}
        {main.title === strings.next && <ArrowRight size={16} aria-hidden="true" />}
      </Button>
    </div>
  );
}

function Back({ onClick }: { readonly onClick: Act }) {
  return (
    <Button className={styles.back} disabled={onClick === undefined} onClick={onClick}>
      <ArrowLeft size={16} aria-hidden="true" />
      {strings.back}
    </Button>
  );
}

/** Enter and → press the main button, and ← goes back, unless the focused element uses the key. */
function useKeys(main: Act, back: Act): void {
  const onKey = (event: KeyboardEvent) => {
    const { key, target } = event;
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !(target instanceof Element)) return;
    const isReading = target.matches('body, [data-step-text]');
    const isArrow = (key === 'ArrowLeft' || key === 'ArrowRight') && (isReading || target.matches(`.${styles.ways} *`));
    if (!isArrow && !(key === 'Enter' && (isReading || target.matches('[data-step-text] [type="radio"]')))) return;
    event.preventDefault();
    (key === 'ArrowLeft' ? back : main)?.();
  };
  useListener('keydown', onKey, { capture: true });
}
