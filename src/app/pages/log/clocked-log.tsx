/** The parts of the log page for a log with vector clocks: its timeline and its events. */
import { useMemo } from 'react';
import * as strings from '#strings/log.ts';
import { shortNames } from '../../../draw/log/short-names.ts';
import { logAxis } from '../../../draw/timeline/excerpt/log-axis.ts';
import { EventDetail } from '../../../views/inspector/event-detail.tsx';
import { EventList } from '../../../views/inspector/event-list.tsx';
import { LanesOutOfView } from '../../../views/log/lanes-out-of-view.tsx';
import { Timeline } from '../../../views/timeline/timeline.tsx';
import type { TimelineProps } from '../../../views/timeline/timeline-props.ts';
import controls from '../../../views/ui/controls.module.css';
import { usePageTheme } from '../../document/session/ui.ts';
import { logStore, useLog } from './current-log.ts';
import styles from './log-page.module.css';

/** A log has no protocol. This stand-in describes each event with the log's own text. */
const LOG_PROTOCOL: TimelineProps['protocol'] = {
  messages: [],
  roles: [],
  situations: [],
  timers: [],
  caption: (type) => type,
  sentence: (event) =>
    event.kind === 'step' ? event.name : event.kind === 'send' || event.kind === 'receive' ? event.type : undefined,
};

const EMPTY: readonly never[] = [];

export function LogTimeline() {
  const view = useLog(({ open }) => open?.view);
  const theme = usePageTheme();
  const duration = view?.duration ?? 0;
  const hosts = view?.execution.hosts ?? EMPTY;
  const scenario = useMemo(() => {
    const names = Object.fromEntries(shortNames(hosts).map((name, lane) => [hosts[lane], name]));
    return { duration, names, faults: EMPTY, processes: EMPTY, clients: EMPTY };
  }, [duration, hosts]);
  const events = view?.trace;
  const axis = useMemo(() => events && logAxis(events, duration), [events, duration]);
  if (view === undefined) return null;
  const { trace, window, selection, hover } = view;
  return (
    <Timeline
      trace={trace}
      protocol={LOG_PROTOCOL}
      scenario={scenario}
      reached={duration}
      verdicts={EMPTY}
      matches={EMPTY}
      window={window}
      axis={axis}
      cursor={undefined}
      selection={selection}
      hover={hover}
      theme={theme}
      overLanes={(body, rows) => <LanesOutOfView body={body} rows={rows.ordered} />}
      onSelect={logStore.select}
      onHover={logStore.hover}
      onWindow={logStore.setWindow}
    />
  );
}

export function LogEvents() {
  const trace = useLog(({ open }) => open?.view.trace);
  const selection = useLog(({ open }) => open?.view.selection);
  const comparing = useLog(({ open }) => open?.view.comparing);
  const names = useMemo(() => shortNames(trace?.lanes ?? EMPTY), [trace]);
  if (trace === undefined) return null;
  const event = selection?.kind === 'event' && selection.event < trace.length ? selection : undefined;
  return (
    <>
      <h2 className={controls.unseen}>{strings.eventsOfTheLog}</h2>
      <EventList
        trace={trace}
        protocol={LOG_PROTOCOL}
        names={names}
        count={undefined}
        selection={selection}
        onSelect={logStore.select}
        onSeek={logStore.seek}
      />
      {event !== undefined && (
        <div className={styles.detail}>
          <EventDetail
            trace={trace}
            protocol={LOG_PROTOCOL}
            event={event.event}
            comparing={comparing === event.event}
            onCompare={(on) => logStore.compareWithNext(on ? event.event : undefined)}
            onSelectEvent={(one) => logStore.select({ kind: 'event', event: one })}
            {...(event.other === undefined ? {} : { other: event.other })}
          />
        </div>
      )}
    </>
  );
}
