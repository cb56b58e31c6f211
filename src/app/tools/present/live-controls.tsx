/** The column beside a presented run: its topic's actions and settings, and the answer to the last edit. */
import { TopicActions, TopicSettings } from '../../player/controls/topic-controls.tsx';
import { EditAnswer } from '../../player/effects/edit-answer.tsx';
import styles from './live-controls.module.css';

export function LiveControls() {
  return (
    <div className={styles.controls} data-live-controls>
      <TopicActions className={styles.actions} />
      <TopicSettings className={styles.settings} />
      <div className={styles.answer} role="status">
        <EditAnswer isWhole />
      </div>
    </div>
  );
}
