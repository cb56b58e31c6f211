/** Lists the events that broke a claim, as buttons that select them. */

import * as strings from '#strings/events.ts';
import { timeText } from '../../core/base/words.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { withLabels } from '../../story/message-labels.ts';
import { type NamedRun, withNames } from '../../story/names.ts';
import controls from '../ui/controls.module.css';
import styles from './claims-panel.module.css';
import { eventSentence } from './event-sentence.ts';

interface ClaimEventsProps {
  readonly events: readonly EventId[];
  readonly trace: Trace;
  readonly protocol: ProtocolDefinition;
  readonly scenario: NamedRun['scenario'];
  readonly onSelectEvent: (event: EventId) => void;
}

export function ClaimEvents({ events, trace, protocol, scenario, onSelectEvent }: ClaimEventsProps) {
  return (
    <ul className={styles.events}>
      {events.map((id) => (
        <li key={id}>
          <button type="button" className={`${controls.button} ${styles.event}`} onClick={() => onSelectEvent(id)}>
            {strings.show} <span className={controls.small}>{timeText(trace.at(id))}</span>:{' '}
            {withNames({ protocol, scenario }, eventSentence(trace, id, withLabels(protocol, scenario)))}
          </button>
        </li>
      ))}
    </ul>
  );
}
