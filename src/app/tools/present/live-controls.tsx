/** The column beside a presented run: its topic's actions and settings, and the answer to the last edit. */
import { useEffect, useRef } from 'react';
import { useSize } from '../../../views/ui/use-size.ts';
import { TopicActions, TopicSettings } from '../../player/controls/topic-controls.tsx';
import { EditAnswer } from '../../player/effects/edit-answer.tsx';
import { useIsOutcomeTold } from '../../player/effects/told-outcome.ts';
import styles from './live-controls.module.css';

export function LiveControls() {
  const answer = useRef<HTMLDivElement>(null);
  const hasAnswer = Boolean(useSize(answer)?.height);
  const isAtEnd = useIsOutcomeTold();
  // A clicker cannot scroll, so the end of the run brings the answer into view. A setting in use stays in place.
  useEffect(() => {
    const isSetting = document.activeElement?.matches('[data-live-controls] :is(input, select):hover');
    if (hasAnswer && isAtEnd && !isSetting) answer.current?.scrollIntoView({ block: 'nearest' });
  }, [hasAnswer, isAtEnd]);
  return (
    <div className={styles.controls} data-live-controls>
      <TopicActions className={styles.actions} />
      <TopicSettings className={styles.settings} />
      <div ref={answer} className={styles.answer} role="status">
        <EditAnswer isWhole />
      </div>
    </div>
  );
}
