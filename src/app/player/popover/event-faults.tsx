/** The buttons that tie a fault to the pressed message or event. */
import { useMemo } from 'react';
import { crash, isolate, noFaultAfterEvent, pause } from '#strings/popover.ts';
import * as strings from '#strings/staging.ts';
import { holdAt } from '../../../core/hand/play.ts';
import type { Micros } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { afterOffer, crashOffers, likeOffers } from '../offers/event-offers.ts';
import type { Offer } from '../offers/offer.ts';
import { type RowAction, unavailable } from './action-row.tsx';
import { OfferButtons, useOffers } from './offer-buttons.tsx';

export function CrashButtons({ send }: { readonly send: EventId }) {
  const run = useSimulation();
  return <Buttons offers={useMemo(() => (isOpen(run, send) ? crashOffers(run, send) : []), [run, send])} />;
}

/** `by`: the delay that the menu shows. */
export function LikeButtons({ send, by }: { readonly send: EventId; readonly by: Micros }) {
  const run = useSimulation();
  const [drops, delays] = useMemo(
    () =>
      isOpen(run, send) ? [likeOffers(run, send, { kind: 'drop' }), likeOffers(run, send, { kind: 'delay', by })] : [],
    [run, send, by],
  );
  if (!drops || !delays || delays.every(({ obstacle }) => obstacle)) return null;
  return <Buttons offers={drops.flatMap((drop, index) => [drop, ...delays.slice(index, index + 1)])} />;
}

/** Crash, pause and isolate the event's process right after it. */
export function useAfterActions(event: EventId): readonly RowAction[] {
  const run = useSimulation();
  const offers = useMemo(() => {
    const process = event < run.trace.length ? run.trace.lanes[run.trace.lane(event)] : undefined;
    if (process === undefined || !isOpen(run, event)) return [];
    return [
      { ...afterOffer(run, event, strings.crashAfter(process)), verb: crash },
      { ...afterOffer(run, event, strings.pauseAfter, 'pause'), verb: pause },
      { ...afterOffer(run, event, strings.isolateAfter, 'isolate'), verb: isolate },
    ];
  }, [run, event]);
  const actions = useOffers(() => offers);
  return actions.length > 0 ? actions : [crash, pause, isolate].map((title) => unavailable(title, noFaultAfterEvent));
}

/** A recording cannot be resolved again, and a run that is played by hand has its moves. */
function isOpen({ scenario, trace, reached }: Simulation, event: EventId): boolean {
  return session.getState().recording === undefined && trace.at(event) <= reached && !holdAt(scenario, trace.at(event));
}

/** The menu's other buttons say why the model excludes a fault, so these leave it out. */
function Buttons({ offers }: { readonly offers: readonly Offer[] }) {
  const buttons = useOffers(() => offers).filter(({ obstacle }) => obstacle === undefined);
  return <OfferButtons offers={buttons} />;
}
