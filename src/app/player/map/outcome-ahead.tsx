/** The outcome during a drag. The page computes only what is in view then, so a worker computes the end. */

import { beforeThisEdit } from '#strings/answer.ts';
import * as strings from '#strings/inspector.ts';
import { firstSentences, withoutStop } from '../../../core/base/words.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import { useDerived } from '../../../scheduling/derived.ts';
import { shownRun } from '../../../store/session/state.ts';
import { withNames } from '../../../story/names.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useSession } from '../../document/session/session.ts';
import { useOutcome } from '../../document/session/told.ts';
import { answersTo } from '../background/answers-to.ts';
import styles from './outcome.module.css';

/** The outcome is computed when the pointer has rested this long. Nobody could read it during a move. */
const REST_MS = 150;

const outcomeOf = answersTo('outcome', REST_MS);

/** Until the answer for the present place is there, the last one stays, without its colour. */
export function OutcomeAhead() {
  const base = useSession(({ simulation }) => simulation);
  const told = useOutcome(base);
  const first = useGrown<typeof told>((last) => told ?? last);
  const current = useDerived(outcomeOf(useSession((state) => sourceOf(shownRun(state).scenario))));
  const outcome = useGrown<typeof current>((last) => current ?? last) ?? first;
  if (outcome === undefined) return null;
  return (
    <>
      <span
        className={styles.ending}
        data-result={current?.result ?? 'open'}
        aria-busy={current === undefined}
        data-testid="outcome-ahead"
      >
        <strong>{strings.inTheEnd}</strong> {withNames(base, outcome.brief)}
      </span>
      {first && (
        <p className={styles.before}>{beforeThisEdit(withoutStop(withNames(base, firstSentences(first.brief, 1))))}</p>
      )}
    </>
  );
}
