/** A virtualized list of the run's events, one per row. It is the text alternative to the timeline. */

import { type CSSProperties, type KeyboardEvent, type MouseEvent, useId, useMemo, useState } from 'react';
import * as strings from '#strings/event-details.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { ticks } from '../../core/model/trace/causality.ts';
import { lightCone, placeIn } from '../../core/model/trace/light-cone.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Selection } from '../../story/view/selection.ts';
import controls from '../ui/controls.module.css';
import { EVERYTHING, type EventFilter, type Shown, useShownEvents } from './event-filter.ts';
import styles from './event-list.module.css';
import { EventRow } from './event-row.tsx';
import type { Narrator } from './event-sentence.ts';
import { FilterBar } from './filter-bar.tsx';
import { listHeight, rowsInView } from './list-window.ts';
import { ROW, stepOf, useFollowing } from './use-following.ts';

export interface EventListProps {
  readonly trace: Trace;
  readonly protocol: Narrator;
  /** Used to describe faults. Without it they are shown by number. */
  readonly scenario?: Scenario | undefined;
  /** By lane. Defaults to the ids. */
  readonly names?: readonly string[];
  /** The number of events up to the playhead. Undefined if there is no playhead. */
  readonly count: number | undefined;
  readonly selection: Selection;
  readonly onSelect: (target: Selection) => void;
  readonly onSeek: (at: TrueTime) => void;
}

/** Room for the names of processes: width of a character, and bounds, px. */
const NAMES = { advance: 8.2, least: 22, most: 130 } as const;

export function EventList(props: EventListProps) {
  const { trace, protocol, scenario, names = trace.lanes, count: passed, selection, onSelect, onSeek } = props;
  const count = passed ?? trace.length;
  const id = useId();
  const [filter, setFilter] = useState<EventFilter>(EVERYTHING);
  const shown = useShownEvents(trace, filter);
  const chosen = selection?.kind === 'event' && selection.event < trace.length ? selection : undefined;
  const happened = shown.rowOf(count);
  const selectedRow = chosen === undefined ? undefined : shown.rowOf(chosen.event);
  const view = useFollowing(shown.length, happened, passed !== undefined, chosen?.event, selectedRow);
  const { geometry, following, setFollowing } = view;
  const activeId = chosen?.other ?? chosen?.event ?? Math.max(0, (passed ?? 0) - 1);
  const activeRow = Math.min(shown.rowOf(activeId), Math.max(0, shown.length - 1));
  const { first, end, top } = rowsInView(geometry, view.scroll);
  const choose = (event: EventId, comparing: boolean) => onSelect(paired(comparing ? chosen?.event : undefined, event));
  const onKeyDown = (event: KeyboardEvent) => {
    const step = stepOf(event, Math.max(1, Math.floor(geometry.view / ROW) - 1), shown.length);
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (shown.length === 0) return;
    if (step === 0) return onSeek(trace.at(shown.id(activeRow)));
    const wanted = activeRow + (chosen === undefined && step > 0 ? step - 1 : step);
    const next = Math.max(0, Math.min(shown.length - 1, wanted));
    choose(shown.id(next), event.shiftKey);
    view.stayAt(next);
  };
  const onClick = (event: MouseEvent, of: EventId) => {
    setFollowing(false);
    choose(of, event.shiftKey);
  };
  const isActiveInView = shown.length > 0 && activeRow >= first && activeRow < end;
  return (
    <div className={styles.place}>
      <FilterBar
        filter={filter}
        lanes={trace.lanes}
        timeless={trace.timeless}
        shown={shown.length}
        all={trace.length}
        onChange={setFilter}
        onFollow={following || passed === undefined || shown.length === 0 ? undefined : () => setFollowing(true)}
      />
      <div
        ref={view.list}
        role="listbox"
        tabIndex={0}
        aria-label={strings.events}
        aria-multiselectable
        aria-activedescendant={isActiveInView ? `${id}-${shown.id(activeRow)}` : undefined}
        className={styles.list}
        onScroll={view.onScroll}
        onKeyDown={onKeyDown}
      >
        <div
          role="presentation"
          className={styles.sheet}
          style={{ height: listHeight(geometry), '--names': `${namesWidth(names)}px` } as CSSProperties}
        >
          <Rows {...{ trace, protocol, scenario, names, shown, chosen, count, first, end, top, id, onClick, onSeek }} />
          {passed !== undefined && geometry.view > 0 && happened >= first && happened <= end && (
            <div className={styles.playhead} style={{ top: top + (happened - first) * ROW }} />
          )}
        </div>
      </div>
      {shown.length === 0 && <EmptyList trace={trace} />}
    </div>
  );
}

/** With Shift an event is compared with the one that was chosen before. */
function paired(before: EventId | undefined, event: EventId): Selection {
  return before === undefined || before === event
    ? { kind: 'event', event }
    : { kind: 'event', event: before, other: event };
}

function EmptyList({ trace }: Pick<EventListProps, 'trace'>) {
  return (
    <p className={`${controls.nothing} ${styles.empty}`}>
      {trace.length === 0 ? strings.nothingHasHappenedYet : strings.noEventMatches}
    </p>
  );
}

interface RowsProps extends Pick<EventListProps, 'trace' | 'protocol' | 'scenario' | 'onSeek'> {
  readonly names: readonly string[];
  readonly shown: Shown;
  readonly chosen: { readonly event: EventId; readonly other?: EventId } | undefined;
  /** How many events have happened. */
  readonly count: number;
  /** The visible rows [first, end), and the first one's offset in px. */
  readonly first: number;
  readonly end: number;
  readonly top: number;
  readonly id: string;
  readonly onClick: (event: MouseEvent, of: EventId) => void;
}

function Rows(props: RowsProps) {
  const { trace, protocol, scenario, names, shown, chosen, count, first, end, top, id, onClick, onSeek } = props;
  const cone = useMemo(
    () => (chosen !== undefined && ticks(trace, chosen.event) ? lightCone(trace, chosen.event) : undefined),
    [trace, chosen],
  );
  return Array.from({ length: end - first }, (_, offset) => {
    const event = shown.id(first + offset);
    return (
      <EventRow
        key={event}
        id={`${id}-${event}`}
        event={event}
        name={names[trace.lane(event)]}
        trace={trace}
        protocol={protocol}
        scenario={scenario}
        place={first + offset + 1}
        count={shown.length}
        top={top + offset * ROW}
        height={ROW}
        mark={chosen?.event === event ? 'chosen' : chosen?.other === event ? 'other' : undefined}
        cone={cone === undefined ? undefined : placeIn(trace, cone, event)}
        yetToCome={event >= count}
        onClick={onClick}
        onSeek={onSeek}
      />
    );
  });
}

function namesWidth(lanes: readonly string[]): number {
  const longest = lanes.reduce((most, { length }) => Math.max(most, length), 0);
  return Math.min(Math.max(Math.ceil(longest * NAMES.advance), NAMES.least), NAMES.most);
}
