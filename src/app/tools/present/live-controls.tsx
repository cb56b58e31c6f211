/** The column beside a presented run: its topic's actions and settings, and the answer to the last edit. */
import { useEffect, useRef } from 'react';
import { useSize } from '../../../views/ui/use-size.ts';
import { TopicActions, TopicSettings } from '../../player/controls/topic-controls.tsx';
import { EditAnswer } from '../../player/effects/edit-answer.tsx';
import styles from './live-controls.module.css';

export function LiveControls() {
  const answer = useRef<HTMLDivElement>(null);
  const height = useSize(answer)?.height ?? 0;
  // A clicker cannot scroll, so the answer comes into view by itself. A setting under the pointer stays in place.
  useEffect(() => {
    const isSetting = document.querySelector('[data-live-controls] :is(input, select):hover') !== null;
    if (height > 0 && !isSetting) answer.current?.scrollIntoView({ block: 'nearest' });
  }, [height]);
  return (
    <div className={styles.controls} data-live-controls>
      <TopicActions className={styles.actions} />
      <div className={styles.below}>
        <TopicSettings className={styles.settings} />
        <div ref={answer} className={styles.answer} role="status">
          <EditAnswer isWhole />
        </div>
      </div>
    </div>
  );
}
