import type { Point } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { placeProcess } from '../../../store/mark-edits.ts';
import { rateOf } from '../../../store/tempo.ts';
import { upcoming } from '../../../store/upcoming.ts';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { knownPlayhead, session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { openPopover, useUi } from '../../document/session/ui.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';

export function useAtPlayhead() {
  const simulation = useSimulation();
  const cursor = useCursor();
  const playing = useSession((state) => state.playing && !state.isResting);
  const pressedFault = useSession(({ lastEdit }) =>
    lastEdit?.pressedAt === cursor ? lastEdit.before.faults.length : undefined,
  );
  return {
    pressedFault,
    simulation,
    world: worldAt(simulation, cursor),
    upcoming: playing ? upcoming(simulation, cursor, rateOf({ ...session.getState(), simulation, cursor })) : undefined,
    selection: useSession((state) => state.selection),
    isDragged: useSession((state) => state.isDragging),
    isEditing: useSession((state) => !state.playing && state.lastEdit !== undefined) || pressedFault !== undefined,
    pointedTo: useUi(({ aim, pointedTo }) => (aim?.chosen.length ? aim.chosen : pointedTo)),
    reducedMotion: usePrefersReducedMotion(),
    playhead: knownPlayhead,
    onSelect: session.select,
    onOpen: openPopover,
    onSeek: session.seek,
    onCutAcross: cutAcross,
    onPlace: (figure: string, process: ProcessId, place: Point) => placeProcess(session, figure, process, place),
  };
}

/** Editing takes much code, which the front page should not load unasked. */
function cutAcross(groups: readonly (readonly ProcessId[])[]): void {
  whenLoaded(import('../offers/fault-actions.ts'), ({ partition }) => partition(groups));
}
