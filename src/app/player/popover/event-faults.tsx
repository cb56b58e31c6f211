/** The buttons that tie a fault to the pressed message or event. */
import { useMemo } from 'react';
import * as strings from '#strings/staging.ts';
import { holdAt } from '../../../core/hand/play.ts';
import type { Micros } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSimulation } from '../../document/session/session.ts';
import { afterOffer, crashOffers, likeOffers } from '../offers/event-offers.ts';
import type { Offer } from '../offers/offer.ts';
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
  return (
    <>
      <Buttons offers={[...drops.slice(0, 1), ...delays.slice(0, 1)]} />
      <details>
        <summary className={controls.hint}>{strings.onlyOneEnd}</summary>
        <Buttons offers={[...drops.slice(1), ...delays.slice(1)]} />
      </details>
    </>
  );
}

export function AfterButtons({ event }: { readonly event: EventId }) {
  const run = useSimulation();
  const offers = useMemo(() => {
    const process = run.trace.lanes[run.trace.lane(event)];
    if (process === undefined || !isOpen(run, event)) return [];
    return [
      afterOffer(run, event, strings.crashAfter(process)),
      afterOffer(run, event, strings.pauseAfter, 'pause'),
      afterOffer(run, event, strings.isolateAfter, 'isolate'),
    ];
  }, [run, event]);
  return <Buttons offers={offers} />;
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
