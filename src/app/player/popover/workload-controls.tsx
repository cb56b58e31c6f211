/** The menu of a request on the track: its time, and Delete. */
import * as strings from '#strings/popover.ts';
import { timeText } from '../../../core/base/words.ts';
import { timesOf } from '../../../core/sim/staging/lines.ts';
import { dueOf } from '../../../core/sim/staging/written.ts';
import styles from '../../../views/ui/controls.module.css';
import { now } from '../../document/session/edit-at.ts';
import { useLiveSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { drawnRequest, dropRequest, moveRequest, requestLabel } from '../offers/request-actions.ts';

const NUDGE = 1000;

export function WorkloadControls({ entry }: { readonly entry: number }) {
  const run = useLiveSimulation();
  const request = run.scenario.workload[entry];
  if (request === undefined) return null;
  const [at] = timesOf(drawnRequest(run, request));
  const due = dueOf(request);
  const nudge = (title: string, to: number) => (
    <button
      type="button"
      className={styles.button}
      disabled={to < 0 || to >= run.scenario.duration}
      onClick={() => moveRequest(entry, to, true)}
    >
      {title}
    </button>
  );
  const closing = (act: () => void) => () => {
    closePopover();
    act();
  };
  return (
    <>
      <h2 className={styles.label}>
        {requestLabel(run, request)}
        {due !== undefined && ` · ${timeText(due)}`}
      </h2>
      <div className={styles.row}>
        {nudge(strings.justEarlier, at - NUDGE)}
        {nudge(strings.justLater, at + NUDGE)}
        <button type="button" className={styles.button} onClick={closing(() => moveRequest(entry, now(), true))}>
          {strings.toThePlayhead}
        </button>
        <button
          type="button"
          className={`${styles.button} ${styles.danger}`}
          onClick={closing(() => dropRequest(entry))}
        >
          {strings.deleteLabel}
        </button>
      </div>
    </>
  );
}
