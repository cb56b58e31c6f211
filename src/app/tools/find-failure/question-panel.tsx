/** "Find a failure": a question, one Search button, the answer, and then the settings. */

import { type MouseEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/explore.ts';
import { findAFailure } from '#strings/inspector.ts';
import { canThisHappen } from '#strings/question.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { followRoles } from '../../../store/follow-roles.ts';
import { briefDepartures } from '../../../story/departures.ts';
import controls from '../../../views/ui/controls.module.css';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { session, useScenario } from '../../document/session/session.ts';
import { type QuestionKind, showView, useUi } from '../../document/session/ui.ts';
import { revealAside } from '../../player/picture/reveal-aside.ts';
import { useExplore } from '../search-jobs/explore-run.ts';
import { useVerify } from '../search-jobs/verify-run.ts';
import { AnswerView } from './answer-view.tsx';
import { GoalFields } from './goal-fields.tsx';
import styles from './question.module.css';
import { draftForOpenRun, problemOf, startSearch, stopSearch, useQuestions } from './question.ts';
import { SearchSettings, TargetField } from './question-form.tsx';
import { isSameSearch, type Question } from './settings.ts';

const KINDS = [
  { id: 'failure', title: strings.canAClaimBreak },
  { id: 'goal', title: canThisHappen },
] as const;

function choose(kind: QuestionKind): void {
  stopSearch();
  useUi.setState({ question: { kind } });
}

export function QuestionPanel({ kind }: { readonly kind: QuestionKind }) {
  const scenario = useScenario();
  const isJustOpened = useUi(({ question }) => question?.takesFocus === true);
  useLayoutEffect(() => {
    if (isJustOpened) followRoles(session);
  }, [isJustOpened]);
  useLayoutEffect(() => draftForOpenRun(scenario), [scenario]);
  const draft = useQuestions(({ drafts }) => drafts?.[kind]);
  if (draft === undefined) return null;
  const search = (
    <>
      <ChangedRules question={draft} />
      <SearchButton question={draft} />
      <LastAnswer question={draft} />
    </>
  );
  return (
    <section className={styles.panel} aria-label={findAFailure}>
      <RadioButtons name={strings.whatToLook} choices={KINDS} value={kind} onChoose={choose} className={styles.kinds} />
      {kind === 'failure' && <TargetField question={draft} />}
      {kind === 'goal' ? <GoalFields question={draft}>{search}</GoalFields> : search}
      <SearchSettings key={kind} question={draft} />
    </section>
  );
}

function ChangedRules({ question }: { readonly question: Question }) {
  const { listing, flaws } = question.protocol;
  if (listing === undefined && flaws.length === 0) return null;
  return (
    <p className={controls.hint}>
      {briefDepartures(question) || strings.noRuleIsChanged}{' '}
      <button type="button" className={styles.link} onClick={goToRules}>
        {strings.changeARule}
      </button>
    </p>
  );
}

/** The pressed button vanishes with its tab, so the focus goes along. */
function goToRules(): void {
  flushSync(() => showView('rules'));
  document.querySelector<HTMLElement>('[data-tab="rules"]')?.focus();
}

/** Search and Stop are one button, so that the focus stays on it. */
function SearchButton({ question }: { readonly question: Question }) {
  const isRandom = useExplore(({ status }) => status === 'running');
  const isBusy = useVerify(({ status }) => status === 'running') || isRandom;
  const [refused, setRefused] = useState<{ readonly question: Question; readonly problem: string }>();
  const button = useRef<HTMLButtonElement>(null);
  const opened = useUi((state) => state.question);
  useEffect(() => {
    if (!opened?.takesFocus) return;
    revealAside();
    button.current?.focus();
    useUi.setState({ question: { kind: opened.kind } });
  }, [opened]);
  const search = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    // A start value that was refused is on its card, but not in the scenario.
    const refusal = currentTarget.closest('section')?.querySelector<HTMLElement>('[data-refusal]');
    if (refusal) return refusal.focus();
    const problem = problemOf(question);
    if (problem === undefined) startSearch(question);
    else setRefused({ question, problem });
  };
  return (
    <div className={styles.actions}>
      <Button ref={button} look={isBusy ? undefined : 'primary'} onClick={isBusy ? stopSearch : search}>
        {isBusy ? strings.stop : strings.search}
      </Button>
      <Alert>{refused?.question === question && refused.problem}</Alert>
    </div>
  );
}

function LastAnswer({ question: { kind, scenario, settings } }: { readonly question: Question }) {
  const asked = useQuestions((state) => state.asked);
  if (asked?.kind !== kind) return null;
  const isStale = !isSameScenario(asked.scenario, scenario) || !isSameSearch(asked.settings, settings);
  return (
    <div className={styles.last}>
      {/* The note lies over the stale answer, so that the field that is being edited does not move. */}
      {isStale && (
        <p className={styles.stale}>
          <strong>{strings.answerIsStale}</strong>{' '}
          {asked.scenario.goal !== scenario.goal && (
            <>
              {strings.itsGoalWas} <code>{asked.scenario.goal}</code>
            </>
          )}
        </p>
      )}
      <section aria-label={strings.answer} className={styles.answer} inert={isStale}>
        <AnswerView question={asked} />
      </section>
    </div>
  );
}
