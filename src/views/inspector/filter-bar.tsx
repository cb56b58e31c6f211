/** The event list's filter controls, for process and kind of event. */
import * as strings from '#strings/event-details.ts';
import type { ProcessId } from '../../core/sim/scenario.ts';
import controls from '../ui/controls.module.css';
import { type EventFilter, GROUPS, type KindGroup } from './event-filter.ts';
import styles from './event-list.module.css';

export interface FilterBarProps {
  readonly filter: EventFilter;
  readonly lanes: readonly ProcessId[];
  /** The trace is an imported log, which has only messages and steps. */
  readonly timeless: boolean;
  readonly shown: number;
  readonly all: number;
  readonly onChange: (filter: EventFilter) => void;
  /** Resumes following the playhead. If undefined, the event count is shown instead of the button. */
  readonly onFollow: (() => void) | undefined;
}

export function FilterBar({ filter, lanes, timeless, shown, all, onChange, onFollow }: FilterBarProps) {
  return (
    <div className={styles.filters}>
      <select
        aria-label={strings.process}
        className={controls.field}
        value={filter.process ?? ''}
        onChange={(event) => onChange({ ...filter, process: event.target.value || undefined })}
      >
        <option value="">{strings.allProcesses}</option>
        {lanes.map((id) => (
          <option key={id} value={id}>
            {id}
          </option>
        ))}
      </select>
      <select
        aria-label={strings.kindOfEvent}
        className={controls.field}
        value={filter.group ?? ''}
        // The options below are groups or empty.
        onChange={(event) => onChange({ ...filter, group: (event.target.value || undefined) as KindGroup | undefined })}
      >
        <option value="">{strings.allKinds}</option>
        {GROUPS.filter(({ id }) => !timeless || id === 'messages' || id === 'steps').map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
      {onFollow === undefined ? (
        <span className={`${controls.small} ${styles.tally}`}>
          {shown === all ? strings.countEvents(all) : strings.shownOf(shown, all)}
        </span>
      ) : (
        <button type="button" className={`${controls.button} ${styles.tally}`} onClick={onFollow}>
          {strings.followThePlayhead}
        </button>
      )}
    </div>
  );
}
