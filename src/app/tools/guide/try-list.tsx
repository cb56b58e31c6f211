/** The "Things to try" buttons. A press applies the edit, and a second press reverts it. A guess applies it too. */

import { Check, Play } from 'lucide-react';
import { useId, useState } from 'react';
import { LANGUAGE } from '#language';
import { guessFirst } from '#strings/guess.ts';
import type { Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { normalEdit } from '../../../core/scenario/normal.ts';
import { refusalText } from '../../../store/refusal.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { useVeil } from '../../document/session/veil.ts';
import { Unbroken } from '../../player/picture/unbroken.tsx';
import { Guess } from '../guess/guess.tsx';
import { isApplied } from './change.ts';
import styles from './guide.module.css';
import { pressTry, skipToResult } from './press-try.ts';
import { isAsWritten, restartNote, scenarioAfter, type Try } from './tries.ts';
import { useTries } from './use-guide.ts';

/** Those with an index of at least `from`, and below `to`. */
export function TryList({ from = 0, to = Number.POSITIVE_INFINITY }) {
  const tries = useTries();
  const scenario = useScenario();
  const named = useNames();
  const id = useId();
  const [asked, setAsked] = useState<string>();
  const lastTried = useSession(({ past }) => past.at(-1)?.tried);
  const hasOutcomes = useVeil() === undefined && isAsWritten(scenario, tries);
  return (
    <ul className={styles.tries} lang={langOf(`protocol:${scenario.protocol}`)}>
      {tries.map((one, index) => {
        if (index < from || index >= to) return null;
        const isDone = isApplied(scenario, one);
        const Icon = isDone ? Check : Play;
        const obstacle = isDone ? undefined : obstacleTo(one, tries, scenario);
        const note = obstacle ?? (hasOutcomes && isDone ? named(one.outcome) : restartNote(one));
        // After edits of one's own, another moment may decide the question.
        const mayGuess = one.question !== undefined && !isDone && isAsWritten(scenario, tries);
        const isAsking = mayGuess && asked === one.action;
        const label = named(one.action);
        const press = (decidedAt?: TrueTime) => {
          setAsked(undefined);
          pressTry(one, tries, label, decidedAt);
        };
        return (
          <li key={one.action}>
            <button
              type="button"
              id={`${id}-${index}-action`}
              className={styles.action}
              aria-pressed={isDone}
              disabled={obstacle !== undefined}
              aria-describedby={note !== undefined ? `${id}-${index}` : undefined}
              onClick={() => press()}
            >
              <Icon size={13} aria-hidden="true" />
              <Unbroken text={label} />
            </button>
            {mayGuess && (
              <button
                type="button"
                className={styles.ask}
                lang={LANGUAGE}
                aria-expanded={isAsking}
                aria-describedby={`${id}-${index}-action`}
                onClick={() => setAsked(isAsking ? undefined : one.action)}
              >
                {guessFirst}
              </button>
            )}
            <Guess
              about={one.action}
              question={one.question}
              isAsking={isAsking}
              onGuess={() => press(one.question?.decidedAt)}
              onSkip={isDone && lastTried === index ? skipToResult : undefined}
            />
            {note !== undefined && (
              <p id={`${id}-${index}`} className={styles.outcome}>
                <Unbroken text={note} />
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** After other edits, a try may need a process that is gone or a fault that the model excludes. */
function obstacleTo(one: Try, tries: readonly Try[], scenario: Scenario): string | undefined {
  const tried = scenarioAfter(scenario, one, tries);
  const result = normalEdit(scenario, tried, session.getState().simulation.protocol);
  return result.ok ? undefined : refusalText(result.error, tried, one.action);
}
