/** The column beside a presented run: the history, the result and the topic's settings. */
import { TopicSettings } from '../../player/controls/topic-settings.tsx';
import { History } from '../../player/history/history.tsx';
import { ResultLine } from '../../player/history/result-line.tsx';
import styles from './live-controls.module.css';

export function LiveControls() {
  return (
    <div className={styles.controls} data-live-controls>
      <History className={styles.history} />
      <ResultLine />
      <TopicSettings />
    </div>
  );
}
