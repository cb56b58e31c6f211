/** The strip's tracks of the faults and of the single requests. */

import { type ReactNode, useMemo, useRef } from 'react';
import { faultTrack } from '#strings/faults.ts';
import * as strings from '#strings/workbench.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { TimeScale } from '../../../draw/timeline/axes/scale.ts';
import { placedFaults } from '../../../draw/timeline/faults/fault-clips.ts';
import { faultLabels, isAction } from '../../../story/faults/fault-label.ts';
import { promptTitles } from '../../../story/prompt-titles.ts';
import { FaultTrack } from '../../../views/timeline/fault-track/fault-track.tsx';
import type { ClipIntents } from '../../../views/timeline/fault-track/use-line-intents.ts';
import { classes } from '../../../views/ui/classes.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { session, useCursor, useLiveSimulation, useSession } from '../../document/session/session.ts';
import { offerFaultAt, openPopover, useUi } from '../../document/session/ui.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import { dropFault, moveFault } from '../offers/fault-actions.ts';
import { useTrackRequests } from '../picture/use-track-requests.ts';
import { hiddenParts } from './hidden-faults.ts';
import styles from './strip.module.css';

const INTENTS: ClipIntents = {
  onSelect: session.select,
  onOpen: openPopover,
  onChangeFault: moveFault,
  onRemoveFault: dropFault,
};

export interface StripFaultsProps {
  readonly scale: TimeScale;
  readonly hint: ReactNode;
}

const NO_FAULTS: readonly Fault[] = [];
/** As in the style sheet, px. */
const REQUESTS_HEIGHT = 20;

export function StripFaults({ scale, hint }: StripFaultsProps) {
  const simulation = useLiveSimulation();
  const { protocol, trace } = simulation;
  const scenario = useSession(({ recording }) => recording?.draft) ?? simulation.scenario;
  const selection = useSession((state) => state.selection);
  const faults = useMemo(() => placedFaults(scenario.faults, trace), [scenario.faults, trace]);
  const isVeiled = hidesEvents(useVeil());
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const cursor = useCursor(isVeiled);
  const shown = isVeiled ? trace.countAt(cursor) : trace.length;
  const moot = useMemo(() => mootFaults(trace, shown), [trace, shown]);
  const promptTitle = useMemo(() => promptTitles(protocol, scenario), [protocol, scenario]);
  const label = useMemo(() => faultLabels(protocol, scenario), [protocol, scenario]);
  const isFrozen = useUi((state) => state.path !== undefined);
  const requests = useTrackRequests(simulation);
  const hidden = isVeiled ? hiddenParts(simulation, faults, cursor) : undefined;
  const isEmpty = faults.every((_, index) => hidden?.[index] === 'all');
  const hasActions = faults.some((fault) => isAction(fault, promptTitle));
  const shared = { moot, scale, promptTitle, label, duration: scenario.duration, intents: INTENTS, frozen: isFrozen };
  return (
    <>
      <div ref={box} className={classes(styles.track, styles.faults)} data-empty={isEmpty}>
        {isEmpty ? <p>{hint}</p> : <b>{hasActions ? strings.events : strings.faults}</b>}
        <FaultTrack
          {...{ ...shared, faults, hidden }}
          name={faultTrack}
          selection={selection?.kind === 'fault' ? selection : undefined}
          onAddFaultAt={offerFaultAt}
          height={size?.height ?? 0}
        />
      </div>
      {requests && (
        <div className={styles.track}>
          <b>{strings.requests}</b>
          <FaultTrack
            {...{ ...shared, requests }}
            name={strings.requests}
            faults={NO_FAULTS}
            selection={selection?.kind === 'workload' ? selection : undefined}
            onAddFaultAt={offerFaultAt}
            height={REQUESTS_HEIGHT}
          />
        </div>
      )}
    </>
  );
}

function mootFaults(trace: Trace, events: number): ReadonlySet<number> {
  const moot = new Set<number>();
  for (let id = trace.next('moot', 0); id < events; id = trace.next('moot', id + 1)) moot.add(trace.subject(id));
  return moot;
}
