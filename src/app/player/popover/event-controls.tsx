/** The popover for an event: its details and causal relations. */

import { useStore } from 'zustand';
import { chooseOther } from '#strings/event-details.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import { EventDetail } from '../../../views/inspector/event-detail.tsx';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import { AfterButtons } from './event-faults.tsx';

export function EventControls({ event, other }: { readonly event: EventId; readonly other?: EventId | undefined }) {
  const { protocol, scenario } = useSimulation();
  const trace = useShownTrace();
  const comparing = useStore(session, (state) => state.comparing === event);
  if (event >= trace.length) return null;
  const compare = (isOn: boolean) => {
    session.compareWithNext(isOn ? event : undefined);
    // The popover would cover the other event.
    closePopover();
    if (isOn) session.tell(chooseOther);
  };
  return (
    <>
      <EventDetail
        trace={trace}
        protocol={protocol}
        scenario={scenario}
        event={event}
        onSelectEvent={goToEvent}
        comparing={comparing}
        onCompare={compare}
        {...(other === undefined || other >= trace.length ? {} : { other })}
      />
      {other === undefined && <AfterButtons event={event} />}
    </>
  );
}
