/** Compare in the player: the run before the edit above the new one, which can be edited further. */

import { useMemo } from 'react';
import * as strings from '#strings/what-if.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { mapFaultOf, mapFigureId } from '../../../story/map/map-figure.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { Button } from '../../base/controls/button.tsx';
import {
  playheadUpTo,
  session,
  useCursor,
  useLiveSimulation,
  useWithPlayhead,
} from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import { RunPair } from './run-pair.tsx';
import { RunTimeline } from './run-timeline.tsx';
import { StillTimeline } from './still-timeline.tsx';

export function OldAndNew({ before }: { readonly before: Simulation }) {
  const now = useLiveSimulation();
  const cursor = useCursor();
  const segments = useUi((state) => state.segments);
  const clocks = useUi((state) => state.clocks);
  const veil = useVeil();
  // Moves by hand change only the new run.
  const isVeiled = veil !== undefined && veil !== 'move';
  const isDragged = useWithPlayhead((state) => state.isDragging);
  const playhead = useMemo(() => playheadUpTo(() => before.scenario.duration), [before]);
  const view = { cursor, playhead, segments, clocks, onSeek: session.seek, onWindow: session.setWindow };
  return (
    <RunPair
      {...{ before, now, cursor, isDragged }}
      whyHidden={isVeiled ? (veil === 'presenter' ? strings.differenceAtTheEnd : strings.answerFirst) : undefined}
      names={{ before: strings.oldRun, now: strings.newRun }}
      onSeek={session.seek}
      upper={(paired) => (
        <StillTimeline
          {...paired}
          {...view}
          name={strings.timelineOfTheOldRun}
          simulation={before}
          veiled={isVeiled}
          behindVeil={hidesEvents(veil) ? veil : undefined}
        />
      )}
      lower={(paired) => <RunTimeline {...paired} name={strings.timelineOfTheNewRun} />}
    >
      <Button look="primary" onClick={session.keepNew}>
        {strings.keepTheNewRun}
      </Button>
      <Button onClick={session.backToOld}>{strings.backToTheOldOne}</Button>
      <Button onClick={() => location.assign(compareAddress(sideLink(before), sideLink(now)))}>
        {strings.details}
      </Button>
    </RunPair>
  );
}

/** One side of a Compare address, with the player's playhead and its fault map, if one is chosen. */
export function sideLink({ scenario, protocol }: Simulation): string {
  const map = mapFaultOf(useUi.getState().figure);
  const view = { at: Math.round(session.getState().cursor), ...(map && { view: mapFigureId(map) }) };
  return encodeLink(scenario, protocol, view).slice(1);
}
