/** The event list's filter controls, for words, process and kind of event. */

import * as strings from '#strings/event-details.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import controls from '../ui/controls.module.css';
import { plainOptions, Select } from '../ui/select.tsx';
import { type EventFilter, GROUPS } from './event-filter.ts';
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
      {timeless && <SearchField words={filter.words ?? ''} onChange={(words) => onChange({ ...filter, words })} />}
      <ProcessField lanes={lanes} process={filter.process} onChange={(process) => onChange({ ...filter, process })} />
      <Select
        aria-label={strings.kindOfEvent}
        value={filter.group ?? ''}
        choices={[
          { id: '', title: strings.allKinds },
          ...GROUPS.filter(({ id }) => !timeless || id === 'messages' || id === 'steps'),
        ]}
        onChoose={(id) => onChange({ ...filter, group: id || undefined })}
      />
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

interface SearchFieldProps {
  readonly words: string;
  readonly onChange: (words: string) => void;
  /** Enter goes to the next match, and with Shift to the previous. */
  readonly onNext?: (by: 1 | -1) => void;
}

export function SearchField({ words, onChange, onNext }: SearchFieldProps) {
  return (
    <input
      type="search"
      aria-label={strings.searchTheLog}
      placeholder={strings.searchTheLog}
      spellCheck={false}
      className={`${controls.field} ${styles.search}`}
      value={words}
      onKeyDown={({ key, shiftKey }) => key === 'Enter' && onNext?.(shiftKey ? -1 : 1)}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

interface ProcessFieldProps {
  readonly lanes: readonly ProcessId[];
  readonly process: ProcessId | undefined;
  readonly onChange: (process: ProcessId | undefined) => void;
}

export function ProcessField({ lanes, process, onChange }: ProcessFieldProps) {
  return (
    <Select
      aria-label={strings.process}
      value={process ?? ''}
      choices={[{ id: '', title: strings.allProcesses }, ...plainOptions(lanes)]}
      onChoose={(id) => onChange(id || undefined)}
    />
  );
}
