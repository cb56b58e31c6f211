/** The reader's choices on the timeline, for links and pictures. */

import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session/state.ts';
import type { Target } from '../../../story/view/selection.ts';
import { linkViewOf, type TimelineView, timelineViewOf } from '../../../story/view/timeline-view.ts';
import { askLinkQuestion } from './link-question.ts';
import { session } from './session.ts';
import { showView, useUi } from './ui.ts';

export function currentTimelineView(): TimelineView {
  const { window, isWindowChosen, isTrueTime, selection } = session.getState();
  return {
    window: isWindowChosen || isTrueTime ? window : undefined,
    isTrueTime,
    clocks: useUi.getState().clocks,
    selection,
  };
}

/** What a link needs, besides its figure, to show what is shown now. */
export function timelinePairs(view = currentTimelineView()): LinkView {
  const { shownPane } = useUi.getState();
  if (shownPane === 'stage') return {};
  return {
    ...(shownPane === 'both' ? { showsBoth: true } : { view: 'timeline' }),
    ...linkViewOf(view),
  };
}

export function showLinkView(view: LinkView): void {
  const {
    window,
    isTrueTime = false,
    clocks,
    selection,
  } = timelineViewOf(view, session.getState().simulation.scenario.duration);
  if (view.view !== undefined) showView(view.view);
  if (view.showsBoth) useUi.setState({ pane: 'both' });
  else if (view.view === 'timeline') useUi.setState({ pane: 'timeline' });
  useUi.setState({ clocks });
  session.showTrueTime(isTrueTime);
  if (window !== undefined || session.getState().isWindowChosen) session.setWindow(window);
  if (selection !== undefined) selectOnceComputed(selection, Math.max(...(view.events ?? [])));
  askLinkQuestion(view);
}

/** An event that the run turns out not to have is ignored. */
function selectOnceComputed(selection: Target, event: EventId): void {
  const { scenario } = session.getState().simulation;
  const check = ({ simulation }: Session) => {
    const isThere = event < simulation.trace.length;
    if (isSameScenario(simulation.scenario, scenario) && !isThere && simulation.status === 'running') return;
    stop();
    if (isSameScenario(simulation.scenario, scenario) && isThere) session.select(selection);
  };
  const stop = session.subscribe(check);
  check(session.getState());
}
