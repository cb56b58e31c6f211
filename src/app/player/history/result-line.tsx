/** The result in a few words, for a player without room for its card. A press opens all of it. */
import { useId, useState } from 'react';
import * as strings from '#strings/run-history.ts';
import { originOf } from '../../../story/origin.ts';
import { useSimulation } from '../../document/session/session.ts';
import { useAnswer, useOutcome } from '../../document/session/told.ts';
import { useNames } from '../../document/session/use-names.ts';
import { useVeil } from '../../document/session/veil.ts';
import { Ending, WholeAnswer } from '../effects/answer.tsx';
import { useIsOutcomeTold } from '../effects/told-outcome.ts';
import styles from './history.module.css';
import { SkipButton } from './skip-button.tsx';

export function ResultLine() {
  const run = useSimulation();
  const told = useOutcome(run);
  // A link has no comparison, but an edited run still has a result.
  const own =
    useVeil() === undefined && told && originOf(run).isEdited ? { ...told, text: String(told.brief) } : undefined;
  const { effect, outcome = own } = useAnswer() ?? {};
  const isTold = useIsOutcomeTold();
  const named = useNames();
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  return (
    <div className={styles.result} tabIndex={-1}>
      {useVeil() === 'result' && <SkipButton />}
      {outcome && (
        <button type="button" popoverTarget={id} data-result={outcome.result} data-testid="result-line">
          <span className={styles.brief}>
            <strong>{strings.result}</strong> {!isTold && named(outcome.text)}
          </span>
        </button>
      )}
      {outcome && (
        <div
          id={id}
          popover="auto"
          {...(isOpen && { role: 'dialog', 'aria-label': strings.result })}
          className={styles.card}
          onToggle={({ newState }) => setOpen(newState === 'open')}
        >
          {isOpen && (effect ? <WholeAnswer /> : <Ending {...outcome} />)}
        </div>
      )}
    </div>
  );
}
