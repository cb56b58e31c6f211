/** Shows the details of an event, and its causal relation to a second one. */

import { useMemo } from 'react';
import * as strings from '#strings/event-details.ts';
import { abridged, timeText } from '../../core/base/words.ts';
import type { Json, Scenario } from '../../core/model/scenario.ts';
import { causalPath } from '../../core/model/trace/causal-path.ts';
import { type ClockKind, clockText, eventsKnown, readClock } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { placeText } from '../../draw/timeline/axes/scale.ts';
import { withLabels } from '../../story/message-labels.ts';
import { namedRun, withNames } from '../../story/names.ts';
import controls from '../ui/controls.module.css';
import { Table } from '../ui/table.tsx';
import { compareEvents, countedAs, eventName } from './compare-words.ts';
import styles from './event-detail.module.css';
import { eventSentence, type Narrator, promptedBy } from './event-sentence.ts';
import { KindGlyph } from './kind-glyph.tsx';
import { payloadRows } from './payload-rows.ts';

export interface EventDetailProps {
  readonly trace: Trace;
  readonly protocol: Narrator;
  /** Used to describe faults. Without it they are shown by number. */
  readonly scenario?: Scenario | undefined;
  readonly event: EventId;
  /** A second event to compare with. */
  readonly other?: EventId;
  readonly onSelectEvent: (event: EventId) => void;
  /** Whether the next event that is selected will be compared with this one. */
  readonly comparing?: boolean;
  /** Turns comparing on or off. Without it the button is hidden. */
  readonly onCompare?: (comparing: boolean) => void;
}

export function EventDetail(props: EventDetailProps) {
  const { trace, protocol, scenario, event, other, onSelectEvent } = props;
  const cause = trace.cause(event);
  const own = protocol.logicalClock !== undefined;
  return (
    <section
      className={styles.detail}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
      tabIndex={0}
      aria-label={strings.eventTitle(event)}
      data-comparing={other === undefined ? undefined : ''}
    >
      <h3 className={`${controls.heading} ${styles.title}`}>
        <KindGlyph
          kind={promptedBy(trace, event, protocol, scenario) === undefined ? trace.kind(event) : 'timer'}
          tone="neutral"
        />
        {eventSentence(trace, event, protocol, scenario)}
      </h3>
      <p className={`${controls.small} ${styles.facts}`}>
        {strings.eventPlace(placeText(trace, trace.at(event)), event, kindWord(trace, event))}
        {countedAs(trace, event, own) !== undefined && ` · ${eventName(trace, event, own)}`}
      </p>
      {other === undefined ? <Compare {...props} /> : <Compared {...props} other={other} />}
      {cause >= 0 && (
        <p className={styles.cause}>
          {strings.because}{' '}
          <button type="button" className={styles.link} onClick={() => onSelectEvent(cause)}>
            {eventSentence(trace, cause, protocol, scenario)}
          </button>
        </p>
      )}
      <EventPayload trace={trace} event={event} />
      {trace.lane(event) >= 0 && <Clocks trace={trace} event={event} own={protocol.logicalClock} />}
    </section>
  );
}

/** In an imported log, a step is any event that was not matched to a message, so it is called local. */
function kindWord(trace: Trace, event: EventId): string {
  const kind = trace.kind(event);
  return trace.timeless && kind === 'step' ? 'local' : kind;
}

function payloadOf(trace: Trace, event: EventId): Json | undefined {
  const kind = trace.kind(event);
  if (kind !== 'send' && kind !== 'receive' && kind !== 'step') return undefined;
  return trace.extra(event) as Json | undefined;
}

function EventPayload({ trace, event }: Pick<EventDetailProps, 'trace' | 'event'>) {
  const payload = payloadOf(trace, event);
  const { rows, leftOut } = useMemo(() => payloadRows(payload ?? null), [payload]);
  if (payload === undefined) return null;
  return (
    <dl className={styles.payload}>
      {rows.map(({ path, value }) => (
        <div key={path} className={styles.pair}>
          <dt>{path || strings.value}</dt>
          <dd>{value}</dd>
        </div>
      ))}
      {leftOut > 0 && (
        <div className={styles.pair}>
          <dt>…</dt>
          <dd>{strings.moreValues(leftOut)}</dd>
        </div>
      )}
    </dl>
  );
}

const CLOCKS = { lamport: strings.lamportClock, vector: strings.vectorClock } as const;

interface ClocksProps {
  readonly trace: Trace;
  readonly event: EventId;
  /** The logical clock that the processes keep themselves. */
  readonly own: ClockKind | undefined;
}

function Clocks({ trace, event, own }: ClocksProps) {
  const clock = trace.clock(event);
  if (Number.isNaN(clock)) return null;
  const ahead = clock - trace.at(event);
  const kinds: readonly ClockKind[] = own === undefined ? ['lamport', 'vector'] : [own];
  const logical = kinds.flatMap((kind) => {
    const reading = readClock(trace, event, kind, own !== undefined);
    return reading === undefined ? [] : [`${CLOCKS[kind]} ${clockText(reading.value)}`];
  });
  return (
    <p className={`${controls.small} ${styles.facts}`}>
      {!trace.timeless && strings.localClockReads(timeText(clock))}
      {ahead !== 0 && ` (${ahead > 0 ? '+' : '−'}${timeText(Math.abs(ahead))})`}
      {!trace.timeless && logical.length > 0 && ' · '}
      {logical.join(' · ')}
    </p>
  );
}

/** A button that starts a comparison without Shift-click, as on a touch screen. */
function Compare({ comparing = false, onCompare }: EventDetailProps) {
  if (onCompare === undefined) return <p className={styles.hint}>{strings.shiftClickToCompare}</p>;
  return (
    <p className={styles.hint}>
      <button
        type="button"
        className={`${controls.button} ${styles.compare}`}
        aria-pressed={comparing}
        onClick={() => onCompare(!comparing)}
      >
        {comparing ? strings.doNotCompare : strings.compareWith}
      </button>{' '}
      {comparing ? strings.chooseOther : strings.orShiftClick}
    </p>
  );
}

function Compared({ trace, protocol, scenario, event, other, onSelectEvent }: EventDetailProps & { other: EventId }) {
  const own = protocol.logicalClock !== undefined;
  const named = (text: string) => withNames(namedRun(protocol, trace.lanes, scenario), text);
  const { order, title, why } = compareEvents(trace, event, other, own);
  const a = countedAs(trace, event, own);
  const b = countedAs(trace, other, own);
  const comparable = a !== undefined && b !== undefined;
  const [first, last] = order === 'after' ? [other, event] : [event, other];
  const path = useMemo(() => causalPath(trace, first, last), [trace, first, last]);
  return (
    <div className={styles.compared} data-order={order}>
      <h4 className={controls.heading}>{named(title)}</h4>
      <p className={styles.cause}>
        {strings.theOtherIs}{' '}
        <button type="button" className={styles.link} onClick={() => onSelectEvent(other)}>
          {eventSentence(trace, other, protocol, scenario)}
        </button>
      </p>
      <div className={styles.rule}>
        {comparable && (
          <Vectors
            trace={trace}
            events={[a, b]}
            own={own}
            named={named}
            showsStamps={protocol.logicalClock === 'vector'}
          />
        )}
        <p className={styles.why}>{named(why)}</p>
      </div>
      {comparable && path !== undefined && (
        <>
          <p className={styles.why}>
            {path.length === 0
              ? strings.onOneProcess(named(String(trace.lanes[trace.lane(event)])))
              : strings.informedBy(path.length)}
          </p>
          <ol className={styles.path}>
            {path.map(({ send, receive }) => (
              <li key={receive}>
                <button type="button" className={styles.link} onClick={() => onSelectEvent(receive)}>
                  {trace.address(receive)}{' '}
                  {abridged(withLabels(protocol, scenario).caption(trace.word(send), trace.extra(send) as Json))}
                </button>{' '}
                <span className={controls.small}>
                  {placeText(trace, trace.at(send))} → {placeText(trace, trace.at(receive))}
                </span>
              </li>
            ))}
          </ol>
        </>
      )}
    </div>
  );
}

/** Two vector clocks, compared component by component. */
interface VectorsProps {
  readonly trace: Trace;
  readonly events: readonly [EventId, EventId];
  readonly own: boolean;
  readonly named: (text: string) => string;
  /** The processes keep vectors themselves, which need not start at zero, nor be right. */
  readonly showsStamps: boolean;
}

function Vectors({ trace, events, own, named, showsStamps }: VectorsProps) {
  const countAt = (event: EventId, lane: number): number => {
    const stamp = showsStamps ? readClock(trace, event, 'vector', true)?.value : undefined;
    return typeof stamp === 'object' ? (stamp[lane] ?? 0) : eventsKnown(trace, event, lane, own);
  };
  const [a, b] = events;
  // Whole names are too wide for columns, but the A of "Process A" fits.
  const letters = trace.lanes.map((id) => / ([A-Z])$/.exec(named(id))?.[1]);
  const signs = trace.lanes.map((_, lane) => signOf(countAt(a, lane), countAt(b, lane)));
  const row = (event: EventId, larger: string) => (
    <tr>
      <th scope="row">{named(eventName(trace, event, own))}</th>
      {trace.lanes.map((process, lane) => (
        <td key={process} className={signs[lane] === larger ? styles.larger : undefined}>
          {countAt(event, lane)}
        </td>
      ))}
    </tr>
  );
  return (
    <div className={styles.scroll}>
      <Table
        columns={[null, ...(letters.every((one) => one !== undefined) ? letters : trace.lanes)]}
        label={strings.theTwoVectors}
        className={styles.vectors}
        isBare
      >
        {row(a, '>')}
        <tr className={styles.signs}>
          <th scope="row">{strings.is}</th>
          {trace.lanes.map((process, lane) => (
            <td key={process}>{signs[lane]}</td>
          ))}
        </tr>
        {row(b, '<')}
      </Table>
    </div>
  );
}

function signOf(a: number, b: number): '<' | '=' | '>' {
  return a < b ? '<' : a > b ? '>' : '=';
}
