/** Goes to a result that is still hidden. */
import { SkipForward } from 'lucide-react';
import * as strings from '#strings/run-history.ts';
import { session } from '../../document/session/session.ts';
import { whenWhole } from '../../document/session/when-whole.ts';
import styles from './history.module.css';

/** It goes away with its press, so its parent takes the focus. */
export function SkipButton() {
  return (
    <button
      type="button"
      className={styles.skip}
      onClick={({ currentTarget }) => {
        currentTarget.parentElement?.focus({ preventScroll: true });
        session.showResult();
        whenWhole(session.showEnd);
      }}
    >
      <SkipForward size={14} aria-hidden="true" />
      {strings.skipToTheResult}
    </button>
  );
}
