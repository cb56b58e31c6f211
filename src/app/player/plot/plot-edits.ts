/** What the plot does to the session. */

import * as strings from '#strings/plot.ts';
import type { PlotSpec } from '../../../core/model/scenario.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { rewind } from '../../../core/sim/engine/simulation.ts';
import { loaded } from '../../../protocols/loading.ts';
import { followRoles } from '../../../store/follow-roles.ts';
import { refusalText } from '../../../store/refusal.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { originOf } from '../../../story/origin.ts';
import type { Dot } from '../../../story/plot/measure-run.ts';
import type { Metric } from '../../../story/plot/metric.ts';
import { usualValues } from '../../../story/plot/suggestions.ts';
import { tellDot, variantText } from '../../../story/plot/tell-plot.ts';
import type { Variant } from '../../../story/plot/variants.ts';
import { withSeed } from '../../../story/plot/variants.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { writeAddress } from '../../document/open/current-run.ts';
import { getOpen } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useOpenedDot } from '../picture/opened-dot.ts';
import { stopWatching } from '../picture/watching.ts';

/** One step of undo. It changes no event, so the playhead stays. */
export function editPlot(plot: PlotSpec): void {
  const { simulation } = session.getState();
  const { scenario, protocol } = simulation;
  const edited = normalScenario({ ...scenario, plot }, protocol);
  if (edited.ok) session.revise(rewind(simulation, edited.value)[0], strings.plot);
  else session.tell(refusalText(edited.error, scenario, strings.plot));
}

/** Shows the plot with a row for each of some values of this option. */
export function plotOption(id: string): void {
  const { simulation } = session.getState();
  editPlot({ ...simulation.scenario.plot, vary: { [id]: usualValues(simulation, id, loaded) } });
  followRoles(session);
  useOpenedDot.setState({}, true);
  showPlot();
}

export function openDot(variant: Variant, dot: Dot, metrics: readonly Metric[]): void {
  const { simulation: plotted, lineage } = session.getState();
  const { seed } = dot;
  const label = [strings.seed(seed), variantText(variant)].filter(Boolean).join(', ');
  const scenario = withSeed(variant, seed);
  if (scenario === undefined) return session.tell(strings.notAllowed);
  // A frame leaves its host's history alone.
  if (!EMBEDDED) {
    writeAddress();
    history.pushState(history.state, '');
  }
  const entry = { page: getOpen().page, hash: currentHash() };
  session.seek(0);
  session.replace(scenario, variant.protocol, label);
  const show = () => {
    if (session.getState().past.at(-1)?.lineage === lineage) session.undo();
    else session.replace(plotted.scenario, plotted.protocol, strings.plot, { lineage });
    session.tell(undefined);
    showPlot();
  };
  useOpenedDot.setState({
    lineage: session.getState().lineage,
    scenario: session.getState().simulation.scenario,
    plotEntry: EMBEDDED ? undefined : { ...entry, show },
    goBack: () => (useOpenedDot.getState().plotEntry?.page === getOpen().page ? history.back() : show()),
    words: `${metrics.map(({ name }) => name).join('; ')}. ${tellDot(dot, metrics)}`,
  });
  useUi.setState({ figure: originOf(variant).gallery?.view });
  session.start();
}

function showPlot(): void {
  stopWatching();
  useUi.setState({ figure: PLOT_FIGURE, pane: 'stage' });
}
