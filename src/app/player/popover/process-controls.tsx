/** The popover for a process: faults, clock, timers and requests at the playhead. */

import { type ReactNode, useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { displayName } from '../../../core/sim/display-name.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ProcessState } from '../../../core/sim/world.ts';
import { editMarks } from '../../../store/mark-edits.ts';
import { figureTitles } from '../../../story/figure-titles.ts';
import { classes } from '../../../views/ui/classes.ts';
import styles from '../../../views/ui/controls.module.css';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover, retargetPopover, useUi } from '../../document/session/ui.ts';
import { ProcessWait } from '../effects/process-wait.tsx';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { processMenu } from '../offers/process-menu.ts';
import { processOffers } from '../offers/target-offers.ts';
import { ClientRequest } from './client-request.tsx';
import { ClockControls } from './clock-controls.tsx';
import { More } from './more.tsx';
import { Offers, useOffers } from './offer-buttons.tsx';
import { ProcessName } from './process-name.tsx';
import menu from './target-popover.module.css';

export function ProcessControls({
  process,
  forServer,
}: {
  readonly process: ProcessId;
  readonly forServer: ReactNode;
}) {
  const simulation = useSimulation();
  // Freeze the time at which the popover opened, so that its buttons do not change when an edit moves the playhead.
  const [at] = useState(() => session.getState().cursor);
  const world = worldAt(simulation, at);
  const state = world.processes.find(({ id }) => id === process);
  if (state === undefined) return null;
  const { role, badge } = simulation.protocol.describe(state.snapshot);
  const hasStatechart = figureTitles(simulation.protocol).some(({ id }) => id === 'statechart');
  const isLive = session.getState().recording === undefined;
  const name = displayName(simulation.protocol, simulation.scenario, process);
  const facts = [name !== process && process, role, badge, state.status !== 'up' && state.status].filter(Boolean);
  const clock = <ClockControls process={process} offset={state.clock.reading - world.at} drift={state.clock.drift} />;
  return (
    <>
      <h2>
        {isLive ? <ProcessName process={process} /> : name}
        <span className={menu.state}> · {facts.join(' · ')}</span>
      </h2>
      <Actions state={state} isLive={isLive} clock={clock}>
        {isLive && state.client && <ClientRequest client={process} />}
        <div className={styles.prompts}>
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
          {isLive && !world.isHeld && (
            <button type="button" className={styles.button} onClick={() => retargetPopover({ kind: 'cast' })}>
              {strings.addOrRemoveProcesses}
            </button>
          )}
          {isLive && !world.isHeld && !state.client && forServer}
          <ResetPlace process={process} />
        </div>
        <MarkButtons target={{ kind: 'process', process }} />
        <ProcessWait process={process} />
      </Actions>
    </>
  );
}

function ResetPlace({ process }: { readonly process: ProcessId }) {
  const places = useSimulation().scenario.marks?.filter(({ kind, on }) => kind === 'place' && on === process) ?? [];
  const reset = () => {
    closePopover();
    editMarks(session, strings.resetPlace, places);
  };
  return places.length === 0 ? null : (
    <button type="button" className={styles.button} onClick={reset}>
      {strings.resetPlace}
    </button>
  );
}

interface ActionsProps {
  readonly state: ProcessState;
  /** A recording takes only faults. */
  readonly isLive: boolean;
  readonly clock: ReactNode;
  /** The rest of the second level. */
  readonly children: ReactNode;
}

function Actions({ state, isLive, clock, children }: ActionsProps) {
  const [showsClock, setShowsClock] = useState(false);
  const offers = useOffers((point) => (isLive ? processMenu : processOffers)(point, state));
  return (
    <>
      <Offers offers={offers.filter(({ isExtra }) => !isExtra)} name={strings.actionsOf(state.id)}>
        {isLive && (
          <button
            type="button"
            className={classes(styles.button, menu.clock)}
            aria-expanded={showsClock}
            onClick={() => setShowsClock(!showsClock)}
          >
            {strings.clock}
          </button>
        )}
      </Offers>
      {showsClock && clock}
      <More>
        <Offers offers={offers.filter(({ isExtra }) => isExtra)} />
        {children}
      </More>
    </>
  );
}
