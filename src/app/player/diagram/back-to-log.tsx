/** The button below the diagram of an imported log that returns to the log view. */
import * as strings from '#strings/log-diagram.ts';
import { Button } from '../../base/controls/button.tsx';
import { useDrawnLog } from '../../document/navigation/drawn-log.ts';
import { navigate } from '../../document/open/navigate.ts';
import { useSession } from '../../document/session/session.ts';
import styles from './diagram.module.css';

export function BackToLog() {
  const drawn = useDrawnLog(({ lineage }) => lineage);
  if (useSession(({ lineage }) => lineage) !== drawn) return null;
  return (
    <div className={styles.branches}>
      <Button onClick={() => navigate('#/log')}>{strings.showAsLog}</Button>
    </div>
  );
}
