/** The popover that adds and removes processes and clients. */
import { useMemo } from 'react';
import * as strings from '#strings/popover.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSession } from '../../document/session/session.ts';
import { closePopover, retargetPopover } from '../../document/session/ui.ts';
import { castOffers } from '../offers/cast-offers.ts';
import type { Offer } from '../offers/offer.ts';
import { OfferButtons, Reasons } from './offer-buttons.tsx';

export function CastControls() {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useSession((state) => state.simulation.scenario);
  const rows = useMemo(() => castOffers({ protocol, scenario }), [protocol, scenario]);
  return (
    <>
      <h2>{strings.addOrRemoveProcesses}</h2>
      {rows.map((row) => (
        <OfferButtons key={row[0]?.title} offers={row.map((offer) => ({ ...offer, press: () => resize(offer) }))} />
      ))}
      <Reasons offers={rows.flat()} />
      <p className={controls.hint}>{rows.length === 0 ? strings.castIsFixed : strings.castChangesTheWholeRun}</p>
    </>
  );
}

/** A new client does nothing until it is asked, so its controls open. */
function resize({ edit, label }: Offer): void {
  const { clients } = session.getState().simulation.scenario;
  session.select(undefined);
  session.edit(edit, label);
  const added = session.getState().simulation.scenario.clients[clients.length];
  if (added === undefined) closePopover();
  else retargetPopover({ kind: 'process', process: added });
}
