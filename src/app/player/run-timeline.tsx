/** The timeline with the fault track, wired to the session. */

import { useMemo } from 'react';
import { type Simulation, worldAt } from '../../core/sim/engine/simulation.ts';
import type { ProcessDescription } from '../../core/sim/protocol/presentation.ts';
import type { ClockKind } from '../../core/sim/trace/logical-clock.ts';
import { strokesOf } from '../../core/sim/trace/strokes.ts';
import { captionerOf } from '../../draw/timeline/captions.ts';
import type { Change } from '../../draw/timeline/change.ts';
import { firstRolesOf } from '../../draw/timeline/first-roles.ts';
import { descriptionOf } from '../../story/description.ts';
import { spacingOf } from '../../story/view/spacing.ts';
import { spacedRun } from '../../story/view/view.ts';
import { Timeline } from '../../views/timeline/timeline.tsx';
import { dropFault, moveFault, moveGst } from '../popover/fault-actions.ts';
import { usePage } from '../routing/page.ts';
import { usePresenting } from '../state/presenting.ts';
import {
  playhead,
  session,
  useCursor,
  useIsHeld,
  useLiveSimulation,
  useSession,
  useShownTimeline,
  useSimulation,
} from '../state/session.ts';
import { offerFaultAt, openPopover, usePageTheme, useUi } from '../state/ui.ts';
import { useFindings } from '../state/use-findings.ts';
import { draw, tidy } from './sheet-actions.ts';
import { useSpotlight } from './use-spotlight.ts';

interface RunTimelineProps {
  readonly name?: string;
  /** During a what-if: the events that only this run has. */
  readonly change?: Change | undefined;
  /** Without the track of faults and the switches. */
  readonly isBare?: boolean;
}

export function RunTimeline({ name, change, isBare = false }: RunTimelineProps) {
  useShownTimeline();
  const simulation = useLiveSimulation();
  // The lanes' labels need a replay, which they share with the figure.
  const snapshot = useSimulation();
  const { trace, protocol, reached } = simulation;
  const scenario = useSession(({ recording }) => recording?.draft) ?? simulation.scenario;
  const { verdicts, matches } = useFindings(simulation);
  const window = useSession((state) => state.window);
  const spacing = useSpacing(simulation);
  const say = useMemo(() => captionerOf(simulation), [simulation]);
  const forked = useSession((state) => state.reference !== undefined);
  const cursor = useCursor();
  const spotlight = useSpotlight(simulation, cursor);
  const selection = useSession((state) => state.selection);
  const hover = useSession((state) => state.hover);
  const segments = useUi((state) => state.segments);
  const clocks = useUi((state) => state.clocks);
  const theme = usePageTheme();
  const asking = useUi((state) => state.asking);
  const isAsked = asking !== undefined && asking !== 'event';
  // While the run is held, the user chooses what happens next, and moves are listed elsewhere.
  const isHeld = useIsHeld() && !isBare;
  const sheet = useSheet(simulation, !isBare && !isHeld);
  return (
    <Timeline
      {...(name === undefined ? {} : { name })}
      change={change}
      trace={trace}
      firstRoles={firstRolesOf(simulation)}
      protocol={protocol}
      scenario={scenario}
      reached={reached}
      verdicts={verdicts}
      matches={matches}
      window={window}
      spacing={spacing}
      say={say}
      spotlight={spotlight}
      onSpacing={forked || isBare ? undefined : session.spaceEvenly}
      onRoom={session.setRoom}
      cursor={cursor}
      playhead={playhead}
      veiled={isHeld || isAsked}
      behindVeil={asking === 'later' ? 'later step' : isAsked ? 'answer' : 'move'}
      selection={selection}
      hover={hover}
      theme={theme}
      segments={segments}
      clocks={clocks}
      {...(isBare ? {} : { onClocks: chooseClocks })}
      laneNote={(process) => noteOf(describe(snapshot, cursor, process))}
      laneRole={(process) => describe(snapshot, cursor, process)?.role}
      onSelect={session.select}
      onOpen={openPopover}
      onHover={session.hover}
      onSeek={session.seek}
      onWindow={session.setWindow}
      onChangeFault={moveFault}
      onRemoveFault={dropFault}
      onAddFaultAt={isBare || isHeld ? undefined : offerFaultAt}
      onDraw={draw}
      {...sheet}
      onMoveGst={moveGst}
    />
  );
}

function useSpacing(simulation: Simulation) {
  const run = useSession((state) => spacedRun({ ...state, simulation }));
  return useMemo(() => run && spacingOf(run), [run]);
}

/** The timeline of a logical clock is a sheet to draw on, unless its future is hidden or it is only a picture. */
function useSheet(simulation: Simulation, isEditable: boolean) {
  const isSheet =
    useUi((state) => state.asking === undefined) && isEditable && simulation.protocol.logicalClock !== undefined;
  const strokes = useMemo(() => (isSheet ? strokesOf(simulation) : undefined), [isSheet, simulation]);
  const isForked = useSession((state) => state.reference !== undefined);
  const isUntidy = useSession((state) => state.spacedAs !== undefined);
  const isPresented = usePresenting((state) => state.on);
  const isWorkbench = usePage().kind === 'workbench' && !isPresented;
  return { strokes, hasSheetBar: isSheet && isWorkbench && !isForked, onTidy: isUntidy ? tidy : undefined };
}

function chooseClocks(clocks: ClockKind | 'none'): void {
  useUi.setState({ clocks });
}

/** `✓4`: entries the process knows to be committed. */
function noteOf(description: ProcessDescription | undefined): string {
  const commit = description?.facts.find(({ name }) => name === 'commit index');
  return commit === undefined ? '' : `✓${commit.value}`;
}

/** undefined: a client. */
function describe(simulation: Simulation, cursor: number, process: string): ProcessDescription | undefined {
  const state = worldAt(simulation, cursor).processes.find(({ id }) => id === process);
  return state === undefined || state.client ? undefined : descriptionOf(simulation.protocol, state.snapshot);
}
