/** The inspector's tabs that follow the playhead: the state of the processes, and the events. */

import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { EventDetail } from '../../../views/inspector/event-detail.tsx';
import { EventList } from '../../../views/inspector/event-list.tsx';
import { StatePanel } from '../../../views/inspector/state-panel.tsx';
import controls from '../../../views/ui/controls.module.css';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import styles from './inspector-card.module.css';

export function PlayheadTab({ tab }: { readonly tab: 'state' | 'events' }) {
  const simulation = useSimulation();
  const { protocol, scenario } = simulation;
  const trace = useShownTrace();
  const selection = useSession((state) => state.selection);
  const comparing = useSession((state) => state.comparing);
  const cursor = useCursor();
  const props = { trace, protocol, scenario, selection, onSelect: session.select, onSeek: session.seek };
  if (tab === 'state') return <StatePanel {...props} world={worldAt(simulation, cursor)} />;
  const event = selection?.kind === 'event' && selection.event < trace.length ? selection : undefined;
  return (
    <div className={`${controls.column} ${styles.events}`}>
      <EventList {...props} count={trace.countAt(cursor)} />
      {event !== undefined && (
        <EventDetail
          trace={trace}
          protocol={protocol}
          scenario={scenario}
          event={event.event}
          onSelectEvent={goToEvent}
          comparing={comparing === event.event}
          onCompare={(next) => session.compareWithNext(next ? event.event : undefined)}
          {...(event.other === undefined || event.other >= trace.length ? {} : { other: event.other })}
        />
      )}
    </div>
  );
}
