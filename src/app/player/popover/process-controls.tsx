/** The popover for a process: faults, clock, timers and requests at the playhead. */

import { type ReactNode, useState } from 'react';
import * as strings from '#strings/popover.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import type { ProcessState } from '../../../core/sim/world.ts';
import { figureTitles } from '../../../story/figure-titles.ts';
import { nameOf } from '../../../story/names.ts';
import styles from '../../../views/ui/controls.module.css';
import { session, useSimulation } from '../../document/session/session.ts';
import { retargetPopover, useUi } from '../../document/session/ui.ts';
import { adminOffers, requestOffers } from '../offers/request-offers.ts';
import { serverRequestOffers } from '../offers/server-request-offers.ts';
import { sideOffers } from '../offers/side-offers.ts';
import { processOffers, promptOffers, timerOffers } from '../offers/target-offers.ts';
import { ClientRequest } from './client-request.tsx';
import { ClockControls } from './clock-controls.tsx';
import { OfferButtons, Reasons, useOffers } from './offer-buttons.tsx';

export function ProcessControls({
  process,
  forServer,
}: {
  readonly process: ProcessId;
  readonly forServer: ReactNode;
}) {
  const simulation = useSimulation();
  // Freeze the time at which the popover opened, so that its buttons do not change during playback.
  const [at] = useState(() => session.getState().cursor);
  const world = worldAt(simulation, at);
  const state = world.processes.find(({ id }) => id === process);
  if (state === undefined) return null;
  const description = simulation.protocol.describe(state.snapshot);
  const hasStatechart = figureTitles(simulation.protocol).some(({ id }) => id === 'statechart');
  const isRecorded = session.getState().recording !== undefined;
  const name = nameOf(simulation, process);
  return (
    <>
      <h2 className={styles.label}>
        {name === process ? process : `${name} (${process})`} · {description.role}
        {description.badge === undefined ? '' : ` · ${description.badge}`}
        {state.status === 'up' ? '' : ` · ${state.status}`}
      </h2>
      <Actions state={state} />
      {!isRecorded && (
        <ClockControls process={process} offset={state.clock.reading - world.at} drift={state.clock.drift} />
      )}
      <div className={styles.row}>
        {!state.client && hasStatechart && (
          <button
            type="button"
            className={styles.button}
            onClick={() => {
              useUi.setState({ figure: 'statechart', pane: 'stage', statechartOf: process, popover: undefined });
            }}
          >
            {strings.statechart}
          </button>
        )}
        {!isRecorded && !world.isHeld && (
          <button type="button" className={styles.button} onClick={() => retargetPopover({ kind: 'cast' })}>
            {strings.addOrRemoveProcesses}
          </button>
        )}
        {!isRecorded && !world.isHeld && !state.client && forServer}
      </div>
    </>
  );
}

function Actions({ state }: { readonly state: ProcessState }) {
  const { id, client } = state;
  const isLive = session.getState().recording === undefined;
  const faults = useOffers((point) => processOffers(point, state));
  const prompts = useOffers((point) => (isLive ? promptOffers(point, state) : []), { afterPress: stayOpen });
  const requests = useOffers((point) => (isLive ? (client ? requestOffers : adminOffers)(point, id) : []));
  const here = useOffers((point) => (isLive && !client ? serverRequestOffers(point, id) : []));
  const sides = useOffers((point) => (isLive ? sideOffers(point, id) : []));
  const timers = useOffers((point) => (isLive ? timerOffers(point, state) : []));
  return (
    <>
      {client && isLive && <ClientRequest client={id} offers={requests} />}
      <OfferButtons offers={faults} />
      <OfferButtons offers={[...here, ...sides]} />
      <OfferButtons offers={prompts} name={strings.actionsOf(id)} />
      <OfferButtons offers={client ? timers : [...timers, ...requests]} />
      <Reasons offers={[...faults, ...here, ...sides, ...prompts, ...requests, ...timers]} />
    </>
  );
}

function stayOpen(): void {}
