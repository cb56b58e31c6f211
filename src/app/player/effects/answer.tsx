/** The words of the result card: the last edit with its verdict, how the run ends, and what it was before. */

import * as strings from '#strings/answer.ts';
import { inTheEnd, resultAt } from '#strings/inspector.ts';
import { editTheText } from '#strings/scenario.ts';
import { joined, timeText } from '../../../core/base/words.ts';
import { isPastEnd, plannedRun } from '../../../store/live.ts';
import { answeredStep } from '../../../store/telling.ts';
import type { Answer } from '../../../story/answer/answer.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import { isWorse } from '../../../story/effects/difference.ts';
import { nameOfFaults } from '../../../story/faults/fault-name.ts';
import { useSession } from '../../document/session/session.ts';
import { useAnswer } from '../../document/session/told.ts';
import { useNames } from '../../document/session/use-names.ts';
import ending from '../map/outcome.module.css';
import { Unbroken } from '../picture/unbroken.tsx';
import { BeforeAndNow, Heading } from './effect-text.tsx';
import styles from './effects.module.css';

/** The outcome says why a run is worse, so the edit's own reason then waits until `isExplained`. */
export function WholeAnswer({ isExplained = false }: { readonly isExplained?: boolean }) {
  const { effect, outcome } = useAnswer() ?? {};
  const named = useNames();
  if (outcome === undefined || effect === undefined) return null;
  const reason = isExplained || !isWorse(effect.difference) ? effect.text : '';
  const [row] = effect.rows;
  return (
    <div className={styles.parts} data-whole-answer>
      <p data-testid="effect">
        <Heading effect={effect}>
          <EditName effect={effect} />
        </Heading>{' '}
        <Unbroken text={named(reason)} />
      </p>
      <Ending {...outcome} text={joined([outcome.text, effect.briefCause ?? effect.cause])} />
      {row && <BeforeAndNow row={row} baseline={strings.beforeThisEdit} />}
    </div>
  );
}

/** The label of its step of Undo. Typed text has no telling label, so the faults that it adds are named. */
function EditName({ effect }: { readonly effect: Effect }) {
  const label = useSession((state) => answeredStep(state)?.label ?? '');
  const run = useSession((state) => plannedRun(state));
  if (label !== editTheText) return label.replace(/^\p{Ll}(?=\p{Ll}*( |$))/u, (first) => first.toUpperCase());
  return effect.faults.length > 0 ? nameOfFaults(run, effect.faults) : strings.editOfText;
}

export function Ending({ result, text, doubt }: Answer['outcome']) {
  const passedEnd = useSession((state) => (isPastEnd(state.simulation) ? plannedRun(state).reached : undefined));
  const named = useNames();
  return (
    <span className={ending.ending} data-result={result} data-doubt={doubt} data-testid="outcome">
      <strong>{passedEnd === undefined ? inTheEnd : resultAt(timeText(passedEnd))}</strong>{' '}
      <Unbroken text={named(text)} />
    </span>
  );
}
