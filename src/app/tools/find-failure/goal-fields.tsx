/** The goal of a question, its start state, and the topic's questions to choose from. */

import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import * as strings from '#strings/explore.ts';
import { initialState } from '#strings/goal.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { questionsOf } from '../../../protocols/questions.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { parseSubject } from '../../document/catalog/read-subject.ts';
import { GoalEditor } from '../goals/goal-editor.tsx';
import { StartEditor } from '../goals/start-editor.tsx';
import styles from './question.module.css';
import { keepUnfinishedGoal, questionOf, setDraft } from './question.ts';
import { type Question, resized } from './settings.ts';

/** `children` stand directly below the goal. */
export function GoalFields({ question, children }: { readonly question: Question; readonly children: ReactNode }) {
  const { protocol, settings } = question;
  const scenario = resized(question.scenario, protocol, settings.processes);
  const started = Object.keys(scenario.initial);
  const [showsStart, setShowsStart] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  // The editor reports only goals that are valid. One that is half written must survive the tab too.
  useLayoutEffect(() => {
    const field = box.current?.querySelector('textarea');
    return () => keepUnfinishedGoal(field?.value ?? '');
  }, []);
  // The title was the question in words, and does not fit another goal or start.
  const edit = (next: Scenario) => {
    const isSameQuestion = next.goal === scenario.goal && next.initial === scenario.initial;
    setDraft({ ...question, scenario: isSameQuestion ? next : { ...next, title: '' } });
  };
  return (
    <>
      <TopicQuestions question={question} />
      {scenario.title !== '' && (
        <h3 className={styles.title}>
          <English>{scenario.title}</English>
        </h3>
      )}
      <div ref={box} className={styles.goal}>
        <GoalEditor scenario={scenario} protocol={protocol} onChange={edit}>
          {children}
        </GoalEditor>
      </div>
      <details open={showsStart} onToggle={(event) => setShowsStart(event.currentTarget.open)}>
        <summary>
          {initialState} <span className={controls.hint}>{started.join(', ')}</span>
        </summary>
        {showsStart && <StartEditor scenario={scenario} protocol={protocol} onChange={edit} />}
      </details>
    </>
  );
}

function TopicQuestions({ question }: { readonly question: Question }) {
  const { id } = question.protocol;
  // The panel works without them.
  const { value: questions = [] } = useLoaded(() => loadQuestions(id), { input: id });
  // A reader who has a goal needs no examples.
  const [isOpen, setOpen] = useState(question.scenario.goal === undefined);
  if (questions.length === 0) return null;
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{strings.questionsToTry(questions.length)}</summary>
      <ul className={styles.span}>
        {questions.map((one) => (
          <li key={one.scenario.title}>
            <button
              type="button"
              lang="en"
              className={`${styles.event} ${styles.question}`}
              aria-current={one.scenario.title === question.scenario.title}
              onClick={() => setDraft(one)}
            >
              {one.scenario.title}
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}

async function loadQuestions(protocolId: string): Promise<readonly Question[]> {
  const texts = questionsOf(protocolId).map(({ text }) => text);
  await loadFor(...texts);
  return texts.flatMap((text) => {
    const read = parseSubject(text);
    return read.ok ? [questionOf('goal', read.value.scenario, read.value.protocol)] : [];
  });
}
