/** Says that marks have lost their events. A press lists them. */

import * as strings from '#strings/marks.ts';
import type { Mark } from '../../../core/model/mark.ts';
import { lostMarks } from '../../../story/marks/placed-marks.ts';
import { editSentence, useCanMark } from '../../document/open/marking.ts';
import { useSession } from '../../document/session/session.ts';
import styles from './marks.module.css';

export function LostNotice() {
  const count = useSession(({ simulation }) => lostMarks(simulation).filter(isMissed).length);
  const isEditable = useCanMark();
  if (count === 0) return null;
  return (
    <button type="button" className={styles.notice} disabled={!isEditable} onClick={editSentence}>
      {count === 1 ? strings.oneLost : strings.severalLost(count)}
    </button>
  );
}

/** Nobody misses an event that was hidden or skipped. The editor still lists its mark. */
function isMissed({ kind }: Mark): boolean {
  return kind !== 'hide' && kind !== 'skip';
}
