/** The timeline, wired to the session. */

import { useCallback, useMemo } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { ShownClock } from '../../../core/model/trace/logical-clock.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { firstRolesOf } from '../../../draw/timeline/lanes/first-roles.ts';
import { captionerOf } from '../../../draw/timeline/messages/captions.ts';
import type { Spotlight } from '../../../draw/timeline/moment/spotlight.ts';
import { stateAt } from '../../../draw/timeline/moment/values.ts';
import { chapterOf } from '../../../store/chapter.ts';
import { originOf } from '../../../story/origin.ts';
import type { Selection } from '../../../story/view/selection.ts';
import type { FoldedAxis } from '../../../story/view/view.ts';
import { Timeline } from '../../../views/timeline/timeline.tsx';
import type { Folding } from '../../../views/timeline/use-excerpt.ts';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { useOpen } from '../../document/open/open.ts';
import {
  playhead,
  session,
  useCursor,
  useIsHeld,
  useLiveSimulation,
  useScenario,
  useSession,
  useShownTimeline,
} from '../../document/session/session.ts';
import { openPopover, usePageTheme, useUi } from '../../document/session/ui.ts';
import { useFindings } from '../../document/session/use-findings.ts';
import { hidesEvents, isQuestioned, useVeil } from '../../document/session/veil.ts';
import { dropFault, moveFault, moveGst } from '../offers/fault-actions.ts';
import { draw } from '../offers/sheet-actions.ts';
import type { PairedProps } from './run-pair.tsx';
import { useSpotlight } from './use-spotlight.ts';

interface RunTimelineProps extends PairedProps {
  /** Without the switches, and with read-only faults. */
  readonly isBare?: boolean;
  /** The chain of events that explains an effect. It is highlighted instead of the current moment. */
  readonly path?: Spotlight;
}

export function RunTimeline({ isBare = false, path, ...paired }: RunTimelineProps) {
  useShownTimeline();
  const simulation = useLiveSimulation();
  const opening = useSession((state) => state.opening);
  const { trace, protocol, reached } = simulation;
  const scenario = useSession(({ recording }) => recording?.draft) ?? simulation.scenario;
  const settled = useScenario();
  const { verdicts, matches } = useFindings(simulation);
  const folding = useFolding(simulation);
  const window = useSession((state) => (folding && !state.isWindowChosen ? undefined : state.window));
  const say = useMemo(() => captionerOf(simulation), [simulation]);
  const cursor = useCursor();
  const spotlight = useSpotlight(simulation, cursor);
  const hidesNotes = useUi((state) => state.hidesNotes);
  const state = useCallback((at: TrueTime) => (hidesNotes ? [] : stateAt(simulation, at)), [simulation, hidesNotes]);
  // The state column is not needed if the figure is shown too.
  const hasState = useUi(({ shownPane }) => shownPane !== 'both') && !path && !paired.other;
  const selection = useSession((state) => state.selection);
  const steppedTo = useSession((state) => state.steppedTo);
  const hover = useSession((state) => state.hover);
  const segments = useUi((state) => state.segments);
  const clocks = useUi((state) => state.clocks);
  const theme = usePageTheme();
  const veil = useVeil();
  const isPresented = useOpen((state) => state.isPresenting);
  // While the run is held, the user chooses what happens next, and moves are listed elsewhere.
  const isHeld = useIsHeld() && !isBare;
  return (
    <Timeline
      key={opening}
      {...paired}
      {...{ trace, protocol, scenario, reached, verdicts, matches }}
      preparedFaults={originOf({ protocol, scenario: settled }).preparedFaults}
      firstRoles={firstRolesOf(simulation)}
      window={window}
      folding={folding}
      say={say}
      spotlight={paired.other ? undefined : (path ?? spotlight)}
      stateAt={hasState ? state : undefined}
      frozen={path !== undefined}
      onTrueTime={session.showTrueTime}
      onAxis={reportAxis}
      cursor={cursor}
      playhead={playhead}
      veiled={veil === 'move' ? isHeld : hidesEvents(veil)}
      behindVeil={hidesEvents(veil) ? veil : undefined}
      {...{ selection, steppedTo, hover, theme, segments, clocks }}
      comparesOnPress={!isQuestioned(veil)}
      {...(isBare ? {} : { onClocks: chooseClocks })}
      onSelect={select}
      onOpen={openPopover}
      onHover={session.hover}
      onSeek={session.seek}
      onWindow={session.setWindow}
      onResetZoom={resetZoom}
      onChangeFault={moveFault}
      onRemoveFault={dropFault}
      editsFaults={!isBare && !isHeld && !isPresented && path === undefined}
      onDraw={draw}
      onMoveGst={moveGst}
    />
  );
}

function useFolding(run: Simulation): Folding | undefined {
  const veil = useVeil();
  // The event that a lesson asks for must not be folded away.
  const isPicking = veil === 'pick' && !run.protocol.logicalClock;
  const isFolded = useSession(({ isTrueTime }) => !isTrueTime) && !isPicking;
  const chapter = useSession((state) => chapterOf(run, state.chapter));
  const isHeld = useSession(({ isDragging }) => isDragging);
  const glides = !usePrefersReducedMotion();
  return useMemo(
    () => (isFolded ? { run, chapter, isHeld, glides } : undefined),
    [isFolded, run, chapter, isHeld, glides],
  );
}

function resetZoom(): void {
  session.setWindow(undefined);
}

/** Events move while the run plays, so a press on one pauses it. */
function select(selection: Selection): void {
  if (selection?.kind === 'event') session.pause();
  session.select(selection);
}

function reportAxis(axis: FoldedAxis | undefined): void {
  session.setAxis(axis);
}

function chooseClocks(clocks: ShownClock | 'none'): void {
  useUi.setState({ clocks });
}
