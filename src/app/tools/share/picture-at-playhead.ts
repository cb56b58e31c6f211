/** The player's figure or timeline at the playhead. */

import type { Pieces } from '../../../core/base/pieces.ts';
import { type PictureFile, pictureAt } from '../../../media/picture-file.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { toEnd } from '../../../store/advance.ts';
import { isCatchingUp } from '../../../store/session.ts';
import { drawingIdOf, figureNamed, figureTitles } from '../../../story/figure-titles.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import type { ShownTheme } from '../../base/browser/theme.ts';
import { session } from '../../document/session/session.ts';
import { currentTimelineView } from '../../document/session/timeline-view.ts';
import { useUi } from '../../document/session/ui.ts';

export type PictureKind = 'stage' | 'timeline';

/** Of an exported timeline, px. */
const SIZE = { width: 1280, height: 640 };

export async function pictureAtPlayhead(
  /** A `PictureKind`, or the id of a figure of many runs. */
  kind: string,
  theme: ShownTheme,
  isTransparent: boolean,
  signal?: AbortSignal,
): Promise<PictureFile> {
  await playheadReached();
  const map = isOverview(kind) ? kind : undefined;
  const drawing = kind === 'timeline' ? drawTimeline(theme, isTransparent) : drawFigure(theme, isTransparent, map);
  return schedule(drawing, signal && { signal });
}

/** With its sentence, and in the size of a slide. */
function* drawFigure(theme: ShownTheme, isTransparent: boolean, map: string | undefined): Pieces<PictureFile> {
  const { simulation, cursor, selection } = session.getState();
  const titles = figureTitles(simulation.protocol);
  const shown = figureNamed(titles, useUi.getState().figure) ?? titles[0];
  const process =
    useUi.getState().statechartOf ??
    (selection?.kind === 'process' ? selection.process : simulation.scenario.processes[0]);
  const options = { figure: map ?? (shown && drawingIdOf(shown)), process, selection, theme, isTransparent };
  return yield* pictureAt(map ? yield* toEnd(simulation) : simulation, Math.min(cursor, simulation.reached), options);
}

/** As the user has it in view. */
function* drawTimeline(theme: ShownTheme, isTransparent: boolean): Pieces<PictureFile> {
  const { simulation, cursor } = session.getState();
  const options = {
    ...currentTimelineView(),
    figure: 'timeline',
    size: SIZE,
    theme,
    isTransparent,
    standsAlone: false,
  };
  return yield* pictureAt(simulation, Math.min(cursor, simulation.reached), options);
}

/** Waits until the run is computed up to the playhead. A picture made before that would show an earlier time. */
function playheadReached(): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (isCatchingUp(session.getState())) return;
      stop();
      resolve();
    };
    const stop = session.subscribe(check);
    check();
  });
}
