/** One event of the list. */
import { type MouseEvent, memo } from 'react';
import * as strings from '#strings/event-details.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { placeText } from '../../draw/timeline/axes/scale.ts';
import controls from '../ui/controls.module.css';
import type { Tone } from '../ui/tone.ts';
import styles from './event-list.module.css';
import { eventSentence, type Narrator, promptedBy } from './event-sentence.ts';
import { KindGlyph } from './kind-glyph.tsx';

export interface EventRowProps {
  readonly id: string;
  readonly event: EventId;
  /** Of its process. */
  readonly name: string | undefined;
  readonly trace: Trace;
  readonly protocol: Narrator;
  readonly scenario: Scenario | undefined;
  /** The row's position among `count` rows, from 1. */
  readonly place: number;
  readonly count: number;
  readonly top: number;
  readonly height: number;
  /** `other`: the second of two that are compared. */
  readonly mark: 'chosen' | 'other' | undefined;
  readonly cone: 'past' | 'future' | 'here' | 'elsewhere' | undefined;
  readonly yetToCome: boolean;
  readonly onClick: (event: MouseEvent, of: EventId) => void;
  readonly onSeek: (at: TrueTime) => void;
}

export const EventRow = memo(
  function EventRow({
    id,
    event,
    name,
    trace,
    protocol,
    scenario,
    place,
    count,
    top,
    height,
    mark,
    cone,
    yetToCome,
    onClick,
    onSeek,
  }: EventRowProps) {
    const looks = [
      styles.row,
      mark === undefined ? '' : styles[mark],
      cone === undefined ? '' : styles[cone],
      yetToCome ? styles.later : '',
    ];
    return (
      // biome-ignore lint/a11y/useFocusableInteractive: the list has the focus, aria-activedescendant points here
      // biome-ignore lint/a11y/useKeyWithClickEvents: the list handles keys for all its rows
      <div
        id={id}
        role="option"
        aria-selected={mark !== undefined}
        aria-setsize={count}
        aria-posinset={place}
        className={looks.join(' ')}
        style={{ top, height }}
        // Shift-click compares events, so it must not select text.
        onMouseDown={(press) => press.shiftKey && press.preventDefault()}
        onClick={(press) => onClick(press, event)}
        onDoubleClick={() => onSeek(trace.at(event))}
      >
        <span className={`${controls.small} ${styles.time}`}>{placeText(trace, trace.at(event))}</span>
        <span className={`${controls.line} ${styles.process}`}>{name}</span>
        <KindGlyph
          kind={promptedBy(trace, event, protocol, scenario) === undefined ? trace.kind(event) : 'timer'}
          tone={toneOf(trace, event, protocol)}
        />
        <span className={styles.sentence}>{eventSentence(trace, event, protocol, scenario)}</span>
        {cone === 'past' && <span className={styles.side}>{strings.before}</span>}
        {cone === 'future' && <span className={styles.side}>{strings.after}</span>}
      </div>
    );
  },
  (last, next) =>
    last.event === next.event &&
    last.name === next.name &&
    last.top === next.top &&
    last.mark === next.mark &&
    last.cone === next.cone &&
    last.yetToCome === next.yetToCome &&
    last.count === next.count &&
    last.onSeek === next.onSeek &&
    last.protocol === next.protocol &&
    last.scenario === next.scenario &&
    sameEvent(last.trace, next.trace, next.event),
);

/** A growing run gives new `Trace` objects, but an event changes only if the run is edited. */
function sameEvent(a: Trace, b: Trace, id: EventId): boolean {
  return (
    a === b || (id < a.length && a.at(id) === b.at(id) && a.kind(id) === b.kind(id) && a.extra(id) === b.extra(id))
  );
}

function toneOf(trace: Trace, event: EventId, protocol: Narrator): Tone {
  const kind = trace.kind(event);
  if (kind === 'send' || kind === 'receive')
    return protocol.messages.find(({ type }) => type === trace.word(event))?.tone ?? 'neutral';
  if (kind !== 'step' || trace.word(event) !== 'role') return 'neutral';
  const { role } = trace.extra(event) as { readonly role?: unknown };
  return protocol.roles.find(({ id }) => id === role)?.tone ?? 'neutral';
}
