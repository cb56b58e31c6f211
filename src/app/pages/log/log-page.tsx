/** The page for an imported log: its timeline, its event list, and a selector for the execution. */
import { useEffect, useMemo } from 'react';
import * as strings from '#strings/log.ts';
import { shortNames } from '../../../draw/log/short-names.ts';
import { logAxis } from '../../../draw/timeline/outline/log-axis.ts';
import { fit as whole, zoom } from '../../../story/view/time-span.ts';
import { EventDetail } from '../../../views/inspector/event-detail.tsx';
import { EventList } from '../../../views/inspector/event-list.tsx';
import { LanesOutOfView } from '../../../views/log/lanes-out-of-view.tsx';
import { Timeline } from '../../../views/timeline/timeline.tsx';
import type { TimelineProps } from '../../../views/timeline/timeline-props.ts';
import controls from '../../../views/ui/controls.module.css';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { openDialog, usePageTheme } from '../../document/session/ui.ts';
import { Header } from '../layout/header.tsx';
import { logStore, useLog } from './current-log.ts';
import { logFacts } from './log-facts.ts';
import { listenForLogKeys } from './log-keys.ts';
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

export function LogPage() {
  const open = useLog((state) => state.open !== undefined);
  useEffect(() => listenForLogKeys(), []);
  return (
    <>
      <LogHeader />
      {open ? (
        <main className={styles.page}>
          <Facts />
          <div className={`${controls.card} ${styles.card}`}>
            <FailureBoundary what={strings.timeline}>
              <LogTimeline />
            </FailureBoundary>
          </div>
          <div className={`${controls.card} ${styles.card} ${styles.events}`}>
            <FailureBoundary what={strings.events}>
              <LogEvents />
            </FailureBoundary>
          </div>
        </main>
      ) : (
        <main className={styles.none}>
          <p>{strings.noLogIsOpenLogs}</p>
        </main>
      )}
    </>
  );
}

function LogHeader() {
  const name = useLog(({ open }) => open?.name);
  return (
    <Header
      title={
        <>
          {' '}
          <h1 className={`${controls.line} ${styles.name}`} title={name}>
            {name ?? strings.log}
          </h1>
          <Executions />
        </>
      }
    >
      <button type="button" className={controls.button} onClick={() => openDialog('import')}>
        {strings.importALog}
      </button>
    </Header>
  );
}

function Executions() {
  const executions = useLog(({ open }) => open?.log.executions);
  const index = useLog(({ open }) => open?.view.index);
  if (executions === undefined || executions.length < 2) return null;
  return (
    <select
      aria-label={strings.execution}
      className={`${controls.field} ${styles.executions}`}
      value={index}
      onChange={(event) => logStore.show(Number(event.target.value))}
    >
      {executions.map(({ label, length }, at) => (
        <option key={label} value={at}>
          {label} ({length} {length === 1 ? strings.event : strings.events})
        </option>
      ))}
    </select>
  );
}

function Facts() {
  const log = useLog(({ open }) => open?.log);
  const execution = useLog(({ open }) => open?.view.execution);
  if (log === undefined || execution === undefined) return null;
  return (
    <div className={styles.facts}>
      <p data-testid="log-facts">{logFacts(log, execution).join(' · ')}</p>
      <div className={styles.tools}>
        <button type="button" className={controls.button} onClick={() => zoomLog(1 / 0.6)}>
          {strings.zoomOut}
        </button>
        <button type="button" className={controls.button} onClick={() => zoomLog(0.6)}>
          {strings.zoomIn}
        </button>
        <button type="button" className={controls.button} onClick={wholeLog}>
          {strings.wholeLog}
        </button>
      </div>
    </div>
  );
}

function LogTimeline() {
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
      onOpen={noop}
      onHover={logStore.hover}
      onSeek={noop}
      onWindow={logStore.setWindow}
      onChangeFault={noop}
      onRemoveFault={noop}
      onMoveGst={noop}
      onAddFaultAt={undefined}
    />
  );
}

function LogEvents() {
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

function zoomLog(factor: number): void {
  const view = logStore.getState().open?.view;
  if (view === undefined) return;
  const { window, duration } = view;
  logStore.setWindow(zoom(window, factor, (window.from + window.to) / 2, duration));
}

function wholeLog(): void {
  const view = logStore.getState().open?.view;
  if (view !== undefined) logStore.setWindow(whole(view.duration));
}

function noop(): void {}
