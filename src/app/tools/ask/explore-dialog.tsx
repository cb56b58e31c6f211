/** The dialog "Find a failure" and "Can this happen?": a question, one Search button, and the answer. */

import { Dialog } from 'radix-ui';
import { type MouseEvent, useEffect, useState } from 'react';
import * as strings from '#strings/explore.ts';
import { canThisHappen } from '#strings/question.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import controls from '../../../views/ui/controls.module.css';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { Modal } from '../../base/controls/modal.tsx';
import { session } from '../../document/session/session.ts';
import { openDialog, useUi } from '../../document/session/ui.ts';
import { useExplore } from '../search-jobs/explore-run.ts';
import { useVerify } from '../search-jobs/verify-run.ts';
import { AnswerView } from './answer-view.tsx';
import styles from './explore-dialog.module.css';
import { draftForOpenRun, keepForOpenRun, problemOf, startSearch, stopSearch, useQuestions } from './question.ts';
import { QuestionForm } from './question-form.tsx';
import { isSameSearch, type Question } from './settings.ts';

const KINDS = [
  { id: 'failure', title: strings.aFailure },
  { id: 'goal', title: strings.aGoal },
] as const;

function close(): void {
  stopSearch();
  openDialog(undefined);
}

function opened(): void {
  keepForOpenRun();
  close();
}

function firstKind(): Question['kind'] {
  draftForOpenRun();
  const hasGoal = session.getState().simulation.scenario.goal !== undefined;
  return hasGoal || useUi.getState().dialog === 'goal' ? 'goal' : 'failure';
}

export function ExploreDialog() {
  const [kind, setKind] = useState(firstKind);
  const draft = useQuestions(({ drafts }) => drafts?.[kind]);
  const asked = useQuestions(({ asked }) => (asked?.kind === kind ? asked : undefined));
  // Back may open another run behind the dialog, which the question is not about.
  useEffect(() => session.subscribe(({ opening }, before) => opening !== before.opening && close()), []);
  if (draft === undefined) return null;
  const isStale =
    asked && (!isSameScenario(asked.scenario, draft.scenario) || !isSameSearch(asked.settings, draft.settings));
  const choose = (next: Question['kind']) => {
    stopSearch();
    setKind(next);
  };
  return (
    <Modal
      title={kind === 'goal' ? canThisHappen : strings.findAFailure}
      says={kind === 'goal' ? strings.looksForTheGoal : strings.looksForAFailure}
      className={styles.dialog}
      onClose={close}
    >
      <RadioButtons name={strings.whatToLook} choices={KINDS} value={kind} onChoose={choose} className={styles.kinds} />
      <QuestionForm key={kind} question={draft} />
      <Actions question={draft} />
      {isStale && (
        <p className={styles.stale}>
          <strong>{strings.answerIsStale}</strong>{' '}
          {asked.scenario.goal !== draft.scenario.goal && (
            <>
              {strings.itsGoalWas} <code>{asked.scenario.goal}</code>
            </>
          )}
        </p>
      )}
      {asked !== undefined && (
        // Fade a stale answer instead of removing it. Otherwise Search would move during the click that blurs a field.
        <section aria-label={strings.answer} className={styles.answer} inert={isStale}>
          <AnswerView question={asked} onOpen={opened} />
        </section>
      )}
    </Modal>
  );
}

/** Search and Stop are one button, so that the focus stays on it. */
function Actions({ question }: { readonly question: Question }) {
  const isRandom = useExplore(({ status }) => status === 'running');
  const isBusy = useVerify(({ status }) => status === 'running') || isRandom;
  const [refused, setRefused] = useState<{ readonly question: Question; readonly problem: string }>();
  const search = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    // A start value that was refused is on its card, but not in the scenario.
    const refusal = currentTarget.closest('[role="dialog"]')?.querySelector<HTMLElement>('[data-refusal]');
    if (refusal) return refusal.focus();
    const problem = problemOf(question);
    if (problem === undefined) startSearch(question);
    else setRefused({ question, problem });
  };
  return (
    <div className={styles.actions}>
      <button
        type="button"
        className={`${controls.button} ${isBusy ? '' : controls.primary}`}
        onClick={isBusy ? stopSearch : search}
      >
        {isBusy ? strings.stop : strings.search}
      </button>
      {refused?.question === question && (
        <p role="alert" className={controls.error}>
          {refused.problem}
        </p>
      )}
      <Dialog.Close className={controls.button}>{strings.close}</Dialog.Close>
    </div>
  );
}
