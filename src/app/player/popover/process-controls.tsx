/** A process's popover, as a row of buttons and as panels: faults, clock, timers and requests at the playhead. */

import { type ReactNode, useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { displayName } from '../../../core/sim/display-name.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ProcessState, World } from '../../../core/sim/world.ts';
import { editMarks } from '../../../store/mark-edits.ts';
import { figureTitles } from '../../../story/figure-titles.ts';
import { ProcessFacts } from '../../../views/inspector/state-panel.tsx';
import styles from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover, expandPopover, retargetPopover, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { ProcessWait } from '../effects/process-wait.tsx';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { firstOffers, processFaults, processRequests } from '../offers/process-menu.ts';
import { rareFaultOffers, usualFaultOffers } from '../offers/target-offers.ts';
import { ActionRow } from './action-row.tsx';
import { ClientRequest } from './client-request.tsx';
import { ClockControls } from './clock-controls.tsx';
import { Offers, useOffers } from './offer-buttons.tsx';
import { ProcessName } from './process-name.tsx';
import { CollapsedSection } from './rare.tsx';
import menu from './target-popover.module.css';

const BUTTON_LABELS = [
  [strings.crash, strings.restart],
  [strings.pause, strings.resume],
  [strings.isolate, strings.reconnect],
];

export function ProcessRow({ process }: { readonly process: ProcessId }) {
  const { state } = useStateAtOpening(process);
  const offers = useOffers((point) => (state ? (isSimulated() ? firstOffers : usualFaultOffers)(point, state) : []));
  const clock = {
    title: strings.clock,
    obstacle: isSimulated() ? undefined : strings.notForPrograms,
    press: showClock,
  };
  return <ActionRow actions={[...offers, clock]} words={BUTTON_LABELS} name={strings.actionsOf(process)} />;
}

export function ClockPanel({ process }: { readonly process: ProcessId }) {
  const { world, state } = useStateAtOpening(process);
  const name = useNames()(process);
  return (
    <>
      <h2>{strings.clockOf(name)}</h2>
      {state && <ClockControls process={process} offset={state.clock.reading - world.at} drift={state.clock.drift} />}
    </>
  );
}

interface ProcessPanelProps {
  readonly process: ProcessId;
  /** False: the panel was opened directly, without the row of buttons, so it includes the row's actions. */
  readonly hadRow: boolean;
  readonly forServer: ReactNode;
}

export function ProcessPanel({ process, hadRow, forServer }: ProcessPanelProps) {
  const { protocol, scenario } = useSimulation();
  const { world, state } = useStateAtOpening(process);
  const rare = useOffers((point) => (state ? (isSimulated() ? processFaults : rareFaultOffers)(point, state) : []));
  if (state === undefined) return null;
  const { role, badge } = protocol.describe(state.snapshot);
  const hasStatechart = figureTitles(protocol).some(({ id }) => id === 'statechart');
  const name = displayName(protocol, scenario, process);
  const facts = [name !== process && process, role, badge, state.status !== 'up' && state.status].filter(Boolean);
  const canChangeProcesses = isSimulated() && !world.isHeld;
  return (
    <>
      <h2>
        {isSimulated() ? <ProcessName process={process} /> : name}
        <span className={menu.state}> · {facts.join(' · ')}</span>
      </h2>
      <ProcessWait process={process} />
      {hadRow && <ProcessFacts process={state} protocol={protocol} />}
      {isSimulated() && <Requests state={state} />}
      {!hadRow && <UsualFaults state={state} />}
      <CollapsedSection>
        <Offers offers={rare} />
        <div className={styles.prompts}>
          {!state.client && hasStatechart && (
            <Button
              onClick={() => {
                useUi.setState({ figure: 'statechart', pane: 'stage', statechartOf: process, popover: undefined });
              }}
            >
              {strings.statechart}
            </Button>
          )}
          {canChangeProcesses && (
            <Button onClick={() => retargetPopover({ kind: 'cast' })}>{strings.addOrRemoveProcesses}</Button>
          )}
          {canChangeProcesses && !state.client && forServer}
          <ResetPlace process={process} />
        </div>
        <MarkButtons target={{ kind: 'process', process }} />
      </CollapsedSection>
    </>
  );
}

/** The state at the time when the popover opened, so that its buttons do not change when an edit moves the playhead. */
function useStateAtOpening(process: ProcessId): { readonly world: World; readonly state: ProcessState | undefined } {
  const [at] = useState(() => session.getState().cursor);
  const world = worldAt(useSimulation(), at);
  return { world, state: world.processes.find(({ id }) => id === process) };
}

/** False for a recording, to which only faults can be added. */
function isSimulated(): boolean {
  return session.getState().recording === undefined;
}

function showClock(): void {
  expandPopover('clock');
}

function Requests({ state }: { readonly state: ProcessState }) {
  return (
    <>
      <Offers offers={useOffers((point) => processRequests(point, state))} />
      {state.client && <ClientRequest client={state.id} />}
    </>
  );
}

function UsualFaults({ state }: { readonly state: ProcessState }) {
  const usual = useOffers((point) => (isSimulated() ? firstOffers : usualFaultOffers)(point, state));
  return (
    <Offers offers={usual} name={strings.actionsOf(state.id)}>
      <Button onClick={showClock}>{strings.clock}</Button>
    </Offers>
  );
}

function ResetPlace({ process }: { readonly process: ProcessId }) {
  const places = useSimulation().scenario.marks?.filter(({ kind, on }) => kind === 'place' && on === process) ?? [];
  const reset = () => {
    closePopover();
    editMarks(session, strings.resetPlace, places);
  };
  return places.length === 0 ? null : <Button onClick={reset}>{strings.resetPlace}</Button>;
}
