/** An optional guess of how a run ends, which the run's own outcome grades. */

import { useEffect, useRef } from 'react';
import { create } from 'zustand';
import { LANGUAGE } from '#language';
import * as strings from '#strings/guess.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Result } from '../../../core/sim/protocol/telling.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { findOutcome } from '../../../story/outcome/outcome.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { useVeil } from '../../document/session/veil.ts';
import styles from './guess.module.css';
import { RESULT_WORDS, resultWords } from './result-words.ts';

interface GuessProps {
  /** Names the try or the failure. */
  readonly about: string;
  readonly isAsking: boolean;
  /** Starts the run that the guess is about. */
  readonly onGuess: () => void;
  /** Goes to the hidden result; undefined: the session has another run. */
  readonly onSkip: (() => void) | undefined;
}

interface Given {
  readonly about: string;
  readonly guess: Result;
  readonly scenario: Scenario;
  readonly opening: number;
}

const CHOICES = ['fine', 'allowed', 'broken', 'open'] as const;

/** Outside the component, so that a look at another tab keeps the guess. */
const useGiven = create<Partial<Given>>(() => ({}));

export function Guess({ about, isAsking, onGuess, onSkip }: GuessProps) {
  const given = useGiven();
  const isCurrent = useSession(
    ({ opening, simulation }) => opening === given.opening && isSameScenario(given.scenario, simulation.scenario),
  );
  const guess = isCurrent && given.about === about ? given.guess : undefined;
  const isHidden = useUi((state) => state.isResultHidden);
  const status = useRef<HTMLParagraphElement>(null);
  // The pressed button goes away.
  const keepFocus = () => status.current?.focus({ preventScroll: true });
  const choose = (chosen: Result) => {
    keepFocus();
    onGuess();
    const { simulation, opening } = session.getState();
    useGiven.setState({ about, guess: chosen, scenario: simulation.scenario, opening });
  };
  const skip = () => {
    keepFocus();
    onSkip?.();
  };
  return (
    <div className={styles.guess} lang={LANGUAGE}>
      {isAsking && guess === undefined && (
        <fieldset>
          <legend>{strings.howDoesItEnd}</legend>
          {CHOICES.map((one) => (
            <button key={one} type="button" className={controls.button} data-guess={one} onClick={() => choose(one)}>
              {RESULT_WORDS[one]}
            </button>
          ))}
        </fieldset>
      )}
      <p ref={status} tabIndex={-1} aria-live="polite">
        {guess !== undefined && <Graded guess={guess} />}
      </p>
      {isHidden && onSkip && (
        <button type="button" className={styles.skip} onClick={skip}>
          {strings.showTheResult}
        </button>
      )}
    </div>
  );
}

function Graded({ guess }: { readonly guess: Result }) {
  const run = useWholeRun();
  const found = useTask(useVeil() === undefined ? run : undefined, function* (ended) {
    return ended && (yield* findOutcome(ended));
  });
  const result = found?.input === run ? found?.value?.result : undefined;
  const yours = strings.yourGuess(RESULT_WORDS[guess]);
  const grade = run && result && (result === guess ? `✓ ${strings.right}` : strings.instead(resultWords(run, result)));
  const shown = useRef<HTMLElement>(null);
  // On a phone the picture has scrolled the guess out of view.
  useEffect(() => {
    if (grade === undefined || shown.current === null) return;
    const observer = new IntersectionObserver(([entry]) => {
      observer.disconnect();
      if (!entry?.isIntersecting) session.tell(`${yours} ${grade}`);
    });
    observer.observe(shown.current);
    return () => observer.disconnect();
  }, [yours, grade]);
  return (
    <>
      {yours} <strong ref={shown}>{grade}</strong>
    </>
  );
}
