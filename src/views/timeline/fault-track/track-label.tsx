/** The name of the fault track, and the button that adds a fault at the playhead. */
import * as strings from '#strings/timeline.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Anchor } from '../../intents.ts';
import { classes } from '../../ui/classes.ts';
import { anchorOf } from '../../ui/on-screen.ts';
import styles from '../timeline.module.css';

interface TrackLabelProps {
  readonly top: number;
  readonly width: number;
  /** The track also contains actions (prompts). */
  readonly hasActions: boolean;
  /** Where the playhead is when the button is pressed. */
  readonly now: () => TrueTime;
  readonly onAddFaultAt: (at: TrueTime, anchor: Anchor) => void;
}

export function TrackLabel({ top, width, hasActions, now, onAddFaultAt }: TrackLabelProps) {
  return (
    <div className={classes(styles.trackLabel, hasActions && styles.actions)} style={{ top, width }}>
      <span>{hasActions ? strings.actions : strings.faults}</span>
      <button
        type="button"
        className={styles.addFault}
        aria-label={strings.addAFault}
        title={strings.addAFault}
        onClick={(event) => onAddFaultAt(now(), anchorOf(event.currentTarget))}
      >
        +
      </button>
    </div>
  );
}
