import * as strings from '#strings/faults.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { addFault } from '../../../store/edits.ts';
import { rateOf } from '../../../store/tempo.ts';
import { upcoming } from '../../../store/upcoming.ts';
import { fittedToModel } from '../../../story/excluded-fault.ts';
import { withNames } from '../../../story/names.ts';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { now, stageAt } from '../../document/session/edit-at.ts';
import { knownPlayhead, session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { openPopover, useUi } from '../../document/session/ui.ts';

export function useAtPlayhead() {
  const simulation = useSimulation();
  const cursor = useCursor();
  const playing = useSession((state) => state.playing && !state.isResting);
  return {
    simulation,
    world: worldAt(simulation, cursor),
    upcoming: playing ? upcoming(simulation, cursor, rateOf({ ...session.getState(), simulation, cursor })) : undefined,
    selection: useSession((state) => state.selection),
    isDragged: useSession((state) => state.dragBase !== undefined),
    isEditing: useSession((state) => !state.playing && state.lastEdit !== undefined),
    pointedTo: useUi((state) => state.pointedTo),
    reducedMotion: usePrefersReducedMotion(),
    playhead: knownPlayhead,
    onSelect: session.select,
    onOpen: openPopover,
    onSeek: session.seek,
    onCutAcross: partition,
  };
}

function partition(groups: readonly (readonly ProcessId[])[]): void {
  const run = session.getState().simulation;
  const fault = fittedToModel({ kind: 'partition', at: now(), groups }, run.scenario);
  const sides = groups.map((group) => group.join(', ')).join(' | ');
  stageAt(fault.at, addFault(fault), withNames(run, strings.partition(sides)));
}
