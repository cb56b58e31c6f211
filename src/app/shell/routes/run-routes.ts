/** The routes that open a run on the workbench: a saved run, a link, and a gallery run. */

import * as strings from '#strings/shell.ts';
import { present } from '../../../core/base/assert.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { splitView } from '../../../core/scenario/link/link-view.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { loaded, protocolOf, taskOf } from '../../../protocols/loading.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { originOf } from '../../../story/origin.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { mayHaveRuns, noteRefusal, notSaved } from '../../base/browser/storage.ts';
import { firstRun, openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { WORKBENCH_ADDRESS } from '../../document/navigation/open-run.ts';
import type { Entry } from '../../document/open/current-run.ts';
import { getOpen } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { brokenPage, WORKBENCH } from '../../document/open/page.ts';
import { placeOf } from '../../document/saving/left-at.ts';
import { hideOpenedResult, isFigureOfGalleryRun } from '../../document/session/hide-result.ts';
import { noteInput } from '../../document/session/input-notes.ts';
import { openAtMoment, startRun } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { showLinkView } from '../../document/session/timeline-view.ts';
import { type Pane, rememberedPane, showView, useUi } from '../../document/session/ui.ts';
import type { Route } from './route.ts';

/**
 * The run that the address or its history entry names; for the workbench's own address, the last edited run. If a
 * page's record is gone, the link in the address still opens the run.
 */
export async function savedRunRoute(
  hash: string,
  loadPage: (address: string) => Promise<Route>,
): Promise<Route | undefined> {
  const entry: Partial<Entry> = history.state ?? {};
  // A lesson opens the learner's run itself.
  if (entry.step !== undefined) return entry.page === undefined ? undefined : loadPage(entry.page);
  const { workbench, setAside } = getOpen();
  const { savedId } = setAside ?? getOpen();
  const named = /^#\/yours\/(\w+)$/.exec(hash)?.[1];
  const id = named ?? entry.run;
  if (id === undefined && !(hash === WORKBENCH_ADDRESS && !workbench && (await mayHaveRuns()))) return undefined;
  // This is the run that is already open: keep undo and selection.
  if (workbench && id === savedId && entry.page === undefined) return () => workbench.page;
  const kept = await import('../../document/saving/reopen.ts').then(
    ({ readSavedRun }) => readSavedRun(id, entry.at),
    () => strings.pageNotLoaded,
  );
  if (typeof kept === 'string' && notSaved.getState().database === undefined) noteRefusal('database', kept);
  if (typeof kept !== 'object')
    return named === undefined ? undefined : () => brokenPage(hash, kept ?? strings.thisRunIsNot);
  if (!kept.ok) return () => ({ kind: 'broken', failure: kept.error, hash });
  const openEdits = () => {
    kept.value();
    leavePlot();
    if (entry.page === undefined) useUi.setState({ pane: openingPane() });
    const { view, pane, link, isPaused } =
      entry.run === undefined ? placeOf(getOpen().savedId ?? '') : { ...entry, link: splitView(hash).view };
    if (isPaused) session.pause();
    if (view) showView(view);
    if (pane) useUi.setState({ pane });
    showLinkView(link);
    hideOpenedResult(link, true);
  };
  const openPage = entry.page === undefined ? undefined : await loadPage(entry.page);
  return () => {
    if (typeof openPage === 'function') return { ...openPage(), openEdits };
    openEdits();
    return WORKBENCH;
  };
}

export async function linkRoute(hash: string, isStart: boolean): Promise<Route> {
  const [{ decodeLink }, hasEarlierRuns] = await Promise.all([
    import('../../../core/scenario/link/read-link.ts'),
    isStart && !EMBEDDED && mayHaveRuns(),
  ]);
  return () => {
    const opened = decodeLink(hash, loaded);
    if (!opened.ok) return { kind: 'broken', failure: opened.error, hash };
    const { scenario, view, damage, warnings } = opened.value;
    noteInput({ damage, warnings });
    const protocol = present(protocolOf(scenario), 'protocol of a valid link');
    const { simulation } = session.getState();
    // If this scenario is already open, keep undo and selection.
    if (!isStart && encodeLink(simulation.scenario, simulation.protocol) === encodeLink(scenario, protocol))
      session.seek(view.at ?? 0);
    else {
      session.open(scenario, protocol, view.at);
      leavePlot();
      useUi.setState({ pane: openingPane() });
      // An exercise, and a run that is played by hand, wait for the user.
      const waits = taskOf(scenario) !== undefined || scenario.faults.some(({ kind }) => kind === 'hold');
      if (view.at === undefined && view.moment === undefined && !waits) startUnlessPresenting();
    }
    if (view.moment !== undefined) openAtMoment(view.moment);
    showLinkView(view);
    // The faults of a written scenario are its author's, and a link to a tab is about the whole run.
    const { pane, tab } = useUi.getState();
    // A student's answer hides nothing from the teacher.
    if (view.asked === undefined) hideOpenedResult(view, tab === 'guide' && isFigureOfGalleryRun(pane));
    return { ...WORKBENCH, hasEarlierRuns };
  };
}

export function openFirstRun(): Page {
  const gallery = firstRun();
  const { run, scenario, protocol } = gallery;
  const shown = getOpen().workbench?.page;
  // Coming back from a page that opened no other run: keep the playhead.
  if (shown?.gallery?.run === run && isSameScenario(shown.gallery.scenario, session.getState().simulation.scenario))
    return shown;
  useUi.setState({ figure: run.view, pane: undefined });
  session.open(scenario, protocol, 0, run.shows);
  startUnlessPresenting(run.shows);
  return { ...WORKBENCH, gallery };
}

export function openGalleryPath(text: string, hash: string): Page {
  const { page, workbench, isWriting } = getOpen();
  // Back from an imported log finds the run as it was left.
  if (page.kind === 'log' && workbench?.hash === hash) return workbench.page;
  const { path, view } = splitView(text);
  const [id = '', name = ''] = path.split('/');
  const gallery = openGalleryRun(id, name);
  if (gallery === undefined) return brokenPage(hash, strings.thereIsNoRunCalled(path));
  const { run, scenario, protocol } = gallery;
  session.open(scenario, protocol, view.at ?? 0, run.shows);
  if (view.moment !== undefined) openAtMoment(view.moment, run.shows);
  else if (view.at === undefined) startUnlessPresenting(run.shows);
  useUi.setState(({ tab }) => ({
    pane: undefined,
    figure: run.view,
    tab: isWriting ? tab : 'guide',
  }));
  showLinkView(view);
  return { ...WORKBENCH, gallery };
}

/** A ready run opens with its own picture, and moves by hand are made on the scene. */
function openingPane(): Pane | undefined {
  const { simulation } = session.getState();
  const hasHold = simulation.scenario.faults.some(({ kind }) => kind === 'hold');
  return hasHold || originOf(simulation).gallery ? undefined : rememberedPane();
}

/** An address of a plot says so. That of a dot's run must not show the plot that was open before. */
function leavePlot(): void {
  if (useUi.getState().figure === PLOT_FIGURE) useUi.setState({ figure: undefined });
}

function startUnlessPresenting(shows?: number): void {
  if (!getOpen().isPresenting) startRun(shows);
}
