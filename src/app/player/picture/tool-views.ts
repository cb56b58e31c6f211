import * as strings from '#strings/workbench.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { mapFaultOf, mapFigureId, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import { mayLookAhead } from '../background/use-sees-ahead.ts';
import { useOpenedDot } from './opened-dot.ts';
import { stopWatching } from './watching.ts';

export function showDiagram(): void {
  stopWatching();
  session.stop();
  useUi.setState({ figure: DIAGRAM_FIGURE, pane: 'stage' });
}

/** The map that was chosen last, or the plot if the run has one or comes from one. */
export function showManyRuns(): void {
  if (!mayLookAhead()) return session.tell(strings.manyRunsNotNow);
  stopWatching();
  const { figure } = useUi.getState();
  const map = mapFaultOf(figure);
  const prefersPlot = figure === PLOT_FIGURE || wayBackToPlot() || session.getState().simulation.scenario.plot;
  showOverview(prefersPlot && !map ? PLOT_FIGURE : mapFigureId(map ?? 'crash'));
}

export function showOverview(figure: string): void {
  const goBack = figure === PLOT_FIGURE ? wayBackToPlot() : undefined;
  if (goBack) return goBack();
  useUi.setState({ figure, pane: 'stage' });
  if (figure === PLOT_FIGURE)
    whenLoaded(import('../../../store/follow-roles.ts'), ({ followRoles }) => followRoles(session));
}

function wayBackToPlot(): (() => void) | undefined {
  const { lineage, goBack } = useOpenedDot.getState();
  return session.getState().lineage === lineage ? goBack : undefined;
}
