/** The picture that Share saves: any view at the playhead. */

import { useState } from 'react';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { diagramChoices } from '../../../draw/diagram/space-time/choices.ts';
import { withFirstPart } from '../../../draw/diagram/space-time/first-part.ts';
import type { Style } from '../../../media/illustrator.ts';
import { type PictureFile, type PictureOptions, pictureAt, TIMELINE_SIZE } from '../../../media/picture-file.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { isCatchingUp } from '../../../store/session/state.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { isOverview, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { linkViewOf, timelineViewOf } from '../../../story/view/timeline-view.ts';
import { useShowsClosingSlide } from '../../document/open/closing.ts';
import { session, useWithPlayhead } from '../../document/session/session.ts';
import { currentTimelineView } from '../../document/session/timeline-view.ts';
import { useUi } from '../../document/session/ui.ts';
import { useHidesFuture } from './use-start.ts';
import { useWholeRun } from './use-whole-run.ts';

export type PictureSwitches = Required<Pick<PictureOptions, 'hasCaption' | 'hasFlawNote' | 'isTransparent'>>;

export interface SharedPicture {
  readonly picture: PictureFile;
  readonly run: Simulation;
  /** Opens the run as the picture shows it. */
  readonly view: LinkView;
}

/** undefined: it is being drawn. */
export function usePicture({ figure, theme }: Style, switches: PictureSwitches): SharedPicture | undefined {
  const soFar = useRunToPlayhead();
  const run = useWholeRun() ?? (figure === DIAGRAM_FIGURE || isOverview(figure) ? undefined : soFar);
  const hidesFuture = useHidesFuture();
  const hasClosing = useShowsClosingSlide();
  return useTask(run && [run, switches, figure, theme, hidesFuture, hasClosing], (shown) =>
    draw(shown, { ...switches, figure, theme, hidesFuture, hasClosing }),
  ).value;
}

/** The run as soon as it is computed up to the playhead, so that a picture of a long run need not wait for its end. */
function useRunToPlayhead(): Simulation | undefined {
  const [run, setRun] = useState<Simulation>();
  const hasReachedPlayhead = useWithPlayhead((state) => !isCatchingUp(state));
  if (hasReachedPlayhead && run === undefined) setRun(session.getState().simulation);
  return run;
}

function* draw(run: Simulation, options: PictureOptions): Pieces<SharedPicture> {
  const { figure, hidesFuture } = options;
  const { cursor, selection } = session.getState();
  const { statechartOf, hidesNotes } = useUi.getState();
  const at =
    figure === DIAGRAM_FIGURE && !hidesFuture
      ? diagramChoices(withFirstPart(run)).to
      : Math.min(Math.round(cursor), run.reached);
  const timeline = figure === 'timeline' ? linkViewOf(currentTimelineView()) : undefined;
  const process = statechartOf ?? (selection?.kind === 'process' ? selection.process : run.scenario.processes[0]);
  const shown = timeline
    ? {
        ...timelineViewOf(timeline, run.scenario.duration),
        size: TIMELINE_SIZE,
        ...(hidesFuture && { standsAlone: false }),
      }
    : { process, selection, ...sceneOnScreen(figure) };
  const picture = yield* pictureAt(run, at, { ...options, ...shown, hidesNotes });
  return {
    picture,
    run,
    view: { ...timeline, ...(figure !== PLOT_FIGURE && { at }), ...(figure && { view: figure }) },
  };
}

/**
 * Options that give an exported scene the same processes and positions as on the screen. If it is the figure that is
 * currently shown, it also gets the same size.
 */
function sceneOnScreen(figure: string | undefined): PictureOptions {
  const stage = document.querySelector<HTMLElement>('[data-main-stage="true"]');
  const size =
    stage?.dataset.figureId === figure && stage?.clientHeight
      ? { width: stage.clientWidth, height: stage.clientHeight }
      : undefined;
  return { standsAlone: false, hasPagePlaces: true, only: useUi.getState().shownOnly, size };
}
