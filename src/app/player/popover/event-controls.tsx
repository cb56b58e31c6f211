/** The popover for an event: its details and causal relations. */

import { useStore } from 'zustand';
import { chooseOther } from '#strings/event-details.ts';
import type { Target } from '../../../story/view/selection.ts';
import { EventDetail, EventPayload } from '../../../views/inspector/event-detail.tsx';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { DeleteStroke } from './delete-stroke.tsx';
import { AfterButtons } from './event-faults.tsx';
import { More } from './more.tsx';

export function EventControls({ target }: { readonly target: Extract<Target, { readonly kind: 'event' }> }) {
  const { event, other } = target;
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
        isBrief
        {...(other === undefined || other >= trace.length ? {} : { other })}
      />
      <DeleteStroke target={target} />
      <More>
        <EventPayload trace={trace} event={event} />
        {other === undefined && <AfterButtons event={event} />}
        <MarkButtons target={target} />
      </More>
    </>
  );
}
