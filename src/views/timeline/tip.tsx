/** The tooltip for the hovered event. */
import * as strings from '#strings/timeline-labels.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { type ClockKind, type ClockValue, clockText, readClock } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Rows } from '../../draw/timeline/axes/rows.ts';
import { placeText, type TimeScale, xOf } from '../../draw/timeline/axes/scale.ts';
import { timedEvent } from '../../draw/timeline/messages/endings.ts';
import { eventSentence, type Speaker } from '../inspector/event-sentence.ts';
import { classes } from '../ui/classes.ts';
import styles from './tip.module.css';

interface TipProps {
  readonly trace: Trace;
  readonly protocol: Speaker;
  readonly scenario: Pick<Scenario, 'faults' | 'processes' | 'clients'>;
  readonly event: EventId;
  /** The clock that the page shows. */
  readonly clock: ClockKind;
  readonly rows: Rows;
  readonly scale: TimeScale;
  /** Where the lane area begins in the diagram, px. */
  readonly left: number;
  readonly top: number;
}

/** Widest a tip gets, px; also in the style sheet. */
const WIDEST = 280;
/** Room that a tip needs above its event, px. */
const TALL = 96;

export function Tip({ trace, protocol, scenario, event, clock, rows, scale, left, top }: TipProps) {
  const place = timedEvent(trace, event);
  const row = rows.rows[trace.lane(place)];
  const inPlot = xOf(scale, trace.at(place));
  if (row === undefined || inPlot < 0 || inPlot > scale.width) return null;
  const reading = readClock(trace, event, clock, protocol.logicalClock !== undefined);
  const x = left + inPlot;
  const y = top + row.y;
  const start = Math.min(Math.max(x - WIDEST / 2, 4), Math.max(left + scale.width - WIDEST - 4, 4));
  const above = y > TALL;
  const position = { transform: `translate(${start}px, ${above ? y - 16 : y + 16}px)`, width: WIDEST };
  return (
    <div className={styles.tipPlace} style={position}>
      <div
        className={classes(styles.tip, above && styles.tipAbove)}
        style={{ left: Math.min(Math.max(x - start, 90), WIDEST - 90) }}
      >
        <span className={styles.tipTime}>{placeText(trace, trace.at(event))}</span>
        <span>{eventSentence(trace, event, protocol, scenario)}</span>
        {reading !== undefined && <span className={styles.tipVector}>{valueText(reading.value)}</span>}
      </div>
    </div>
  );
}

/** Components beyond these would make the tip taller than the lanes. */
const MAX_COMPONENTS = 32;

function valueText(value: ClockValue): string {
  if (typeof value === 'number') return strings.lamportClock(value);
  const rest = value.length - MAX_COMPONENTS;
  return `${clockText(value.slice(0, MAX_COMPONENTS))}${rest > 0 ? strings.moreValues(rest) : ''}`;
}
