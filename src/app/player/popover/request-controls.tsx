/** The popover that sends a request at the playhead: to a chosen server if the protocol allows that, or else from a client. */
import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import controls from '../../../views/ui/controls.module.css';
import { useNames } from '../../document/session/use-names.ts';
import { requestOffers } from '../offers/request-offers.ts';
import { serverRequestOffers } from '../offers/server-request-offers.ts';
import { editPoint } from '../offers/take-offer.ts';
import { OfferButtons, Reasons, useOffers } from './offer-buttons.tsx';
import styles from './target-popover.module.css';

export function RequestControls() {
  const [point] = useState(() => editPoint());
  const { processes, clients } = point.scenario;
  const servers = processes.filter((id) => serverRequestOffers(point, id).length > 0);
  const hasChoice = servers.length > 0;
  return (
    <>
      <h2 className={controls.label}>{hasChoice ? strings.requestToServer : strings.requestFromClient}</h2>
      {(hasChoice ? servers : clients).map((id) => (
        <Requests key={id} process={id} isServer={hasChoice} />
      ))}
    </>
  );
}

function Requests({ process, isServer }: { readonly process: ProcessId; readonly isServer: boolean }) {
  const name = useNames()(process);
  const offers = useOffers((point) => (isServer ? serverRequestOffers : requestOffers)(point, process));
  const { protocol, world } = editPoint();
  const state = world.processes.find(({ id }) => id === process);
  if (state === undefined) return null;
  const { role, badge } = protocol.describe(state.snapshot);
  return (
    <>
      <div className={styles.requests}>
        <span>
          <b>{name}</b> {state.status === 'up' ? [role, badge ?? []].flat().join(' · ') : state.status}
        </span>
        <OfferButtons offers={offers} name={name} />
      </div>
      <Reasons offers={offers} />
    </>
  );
}
