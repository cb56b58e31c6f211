/** Chooses the player's view: a figure, the timeline or both, and which figure. */

import { useMemo } from 'react';
import { isOverTime } from '../../../draw/scene/over-time.ts';
import { DIAGRAM_FIGURE, type FigureTitle, figureNamed, figureTitles } from '../../../story/figure-titles.ts';
import { type MapFault, mapFaultOf, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { useIsNarratedByLesson } from '../../document/open/open.ts';
import { session, useHasHold, useSession } from '../../document/session/session.ts';
import { type Pane, useUi } from '../../document/session/ui.ts';
import { useMayLookAhead } from '../background/use-sees-ahead.ts';
import { useBackToPlot } from './opened-dot.ts';
import { useWatched } from './watching.ts';

export interface FixedView {
  readonly pane: Pane;
  readonly figure?: string | undefined;
}

export interface View {
  readonly pane: Pane;
  /** The default pane. */
  readonly usual: Pane;
  readonly figure: FigureTitle | undefined;
  readonly figures: readonly FigureTitle[];
  /** The fault whose map is shown instead of `figure`. */
  readonly map: MapFault | undefined;
  /** The same, even while the run that was pressed on it hides it. */
  readonly chosenMap: MapFault | undefined;
  /** The plot is shown instead of `figure`. */
  readonly hasPlot: boolean;
  /** `figure` is the plain diagram, which has a switch of its own and is not among `figures`. */
  readonly hasDiagram: boolean;
}

export function useView(fixed: FixedView | undefined, hasRoomForBoth: boolean): View {
  const protocol = useSession((state) => state.simulation.protocol);
  const chosenFigure = useUi((state) => state.figure);
  const chosenPane = useUi((state) => state.pane);
  // Moves by hand are made on the scene.
  const hasHold = useHasHold();
  // Beside the editor, the timeline shows at a glance what an edit has changed.
  const isEditing = useUi((state) => state.tab === 'code');
  const hasCode = useSession((state) => state.simulation.scenario.code !== undefined);
  const titles = figureTitles(protocol);
  const named = figureNamed(titles, fixed?.figure ?? chosenFigure ?? (hasHold ? 'scene' : undefined)) ?? titles[0];
  // The timeline may be listed as a figure, with the drawing that goes with it.
  const drawingOf = (title: FigureTitle) => figureNamed(titles, title.below) ?? title;
  const figures = [...new Set(titles.map(drawingOf))].filter(({ id }) => id !== DIAGRAM_FIGURE);
  const overTime = useOverTime(hasRoomForBoth || (fixed?.pane ?? chosenPane) === 'both');
  const opensBoth = (hasRoomForBoth && !overTime.includes(named?.id ?? '')) || (isEditing && hasCode);
  const usual = opensBoth ? 'both' : named?.below === undefined ? 'stage' : 'timeline';
  const pane = fixed?.pane ?? chosenPane ?? usual;
  // A lesson's text speaks of the figure that its step names.
  const isPaired = !useIsNarratedByLesson() && pane === 'both' && named?.id !== DIAGRAM_FIGURE;
  const offered = isPaired ? figures.filter(({ id }) => !overTime.includes(id)) : figures;
  const standIn =
    isPaired && overTime.includes(named?.id ?? '') ? (figureNamed(offered, 'scene') ?? offered[0]) : undefined;
  const hidesMap = useWatched((state) => state.hidesMap);
  const offersMap = useMayLookAhead();
  const overview = offersMap && pane !== 'timeline' ? (fixed?.figure ?? chosenFigure) : undefined;
  const map = mapFaultOf(overview);
  const hasPlot = !useBackToPlot() && overview === PLOT_FIGURE;
  const hasDiagram = named?.id === DIAGRAM_FIGURE && pane !== 'timeline';
  return {
    hasPlot,
    hasDiagram,
    pane: (map || hasPlot || hasDiagram) && fixed === undefined ? 'stage' : pane,
    map: hidesMap ? undefined : map,
    chosenMap: map,
    usual,
    figure: standIn ?? (named && drawingOf(named)),
    figures: offered,
  };
}

/** The ids of the figures that do not stand beside the timeline. Finding them draws each scene once. */
function useOverTime(isWanted: boolean): readonly string[] {
  const protocol = useSession((state) => state.simulation.protocol);
  const opening = useSession((state) => state.opening);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edit leaves a figure its form
  return useMemo(() => {
    const { simulation } = session.getState();
    return isWanted ? figureTitles(protocol).flatMap((one) => (isOverTime(simulation, one) ? one.id : [])) : [];
  }, [isWanted, protocol, opening]);
}
