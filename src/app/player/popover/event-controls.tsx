/** The row of an event, and the panel with its details and causal relations. */

import { chooseOther, compareWith } from '#strings/event-details.ts';
import { anEvent } from '#strings/popover.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Target } from '../../../story/view/selection.ts';
import { EventDetail } from '../../../views/inspector/event-detail.tsx';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { ActionRow } from './action-row.tsx';
import { DeleteStroke } from './delete-stroke.tsx';
import { useAfterActions } from './event-faults.tsx';

export function EventRow({ event }: { readonly event: EventId }) {
  const compare = () => {
    session.compareWithNext(event);
    closePopover();
    session.tell(chooseOther);
  };
  return <ActionRow actions={[...useAfterActions(event), { title: compareWith, press: compare }]} />;
}

export function EventPanel({ target }: { readonly target: Extract<Target, { readonly kind: 'event' }> }) {
  const { event, other } = target;
  const { protocol, scenario } = useSimulation();
  const trace = useShownTrace();
  if (event >= trace.length) return null;
  return (
    <>
      <h2>{anEvent}</h2>
      <EventDetail
        trace={trace}
        protocol={protocol}
        scenario={scenario}
        event={event}
        onSelectEvent={goToEvent}
        {...(other === undefined || other >= trace.length ? {} : { other })}
      />
      <DeleteStroke target={target} />
      <MarkButtons target={target} />
    </>
  );
}
