/** Keeps the result of a try, a famous failure or a press behind the veil until it has happened. */
import { memoize } from '../../../core/base/memoize.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { isWordedSheet } from '../../../core/sim/strokes/stroke-lines.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { type Lineage, rootOf } from '../../../store/lineage.ts';
import { plannedRun } from '../../../store/live.ts';
import type { Session } from '../../../store/session.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { originOf } from '../../../story/origin.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { allowsMotion } from './playing.ts';
import { session } from './session.ts';
import { type Pane, type Ui, useUi } from './ui.ts';

let stopWatching = () => {};

/** A run has a press while it has at least so many steps of Undo. 0: it was opened with one. */
const firstPress = memoize((_: Lineage) => ({ steps: Infinity }));

/** An edit, a drag, a comparison or another run lifts the veil too. Going back in time does not bring it back. */
function hideUntil(isDue: (now: Session) => boolean, isLiftedByTools = true): void {
  stopWatching();
  session.setState({ isResultHidden: true });
  const stops = [
    session.subscribe((now, before) => {
      if (isChanged(now, before) || now.reference !== undefined || isDue(now)) showResult();
    }),
    useUi.subscribe((ui) => isLiftedByTools && looksAhead(ui) && showResult()),
  ];
  stopWatching = () => {
    for (const stop of stops) stop();
  };
}

/** For a try or a famous failure. `decidedAt`: the moment that decides a guess, at which the veil lifts. */
export function hideResult(decidedAt?: TrueTime): void {
  const { cursor } = session.getState();
  const isDue = (now: Session) => (decidedAt === undefined ? hasHappened(now) : now.cursor >= decidedAt);
  hideUntil((now) => now.cursor !== cursor && isDue(now), false);
}

/** After a press. The run may not have its new length yet, so the playhead must move first. */
export function hidePressedResult(): void {
  const state = session.getState();
  if (!mayHide(state)) return;
  const first = firstPress(rootOf(state.lineage));
  first.steps = Math.min(state.past.length, first.steps);
  hideUntil((now) => now.cursor > state.cursor && hasPassedLastMoment(now));
}

/** For a run that is opened with presses. `trustsLines`: lines that no gallery run has count as presses too. */
export function hideOpenedResult({ hidesResult }: LinkView, trustsLines: boolean): void {
  const state = session.getState();
  if (hidesResult) firstPress(rootOf(state.lineage)).steps = 0;
  const { ownFaults, ownRequests } = originOf(plannedRun(state));
  const hasPress = hidesResult || (trustsLines && ownFaults.length + ownRequests.length > 0);
  if (hasPress && mayHide(state) && !hasPassedLastMoment(state)) hideUntil(hasPassedLastMoment);
}

/** A scenario does not say which of its lines were pressed, so a link says that some were. */
export function pressPairs(): LinkView {
  const state = session.getState();
  const hasPress = state.past.length >= firstPress(rootOf(state.lineage)).steps;
  return hasPress && !isFigureOfGalleryRun(useUi.getState().shownPane) ? { hidesResult: true } : {};
}

/** There the lines that the gallery run lacks are presses. A link to a timeline may be about the whole run. */
export function isFigureOfGalleryRun(pane: Pane = 'stage'): boolean {
  return pane === 'stage' && originOf(session.getState().simulation).gallery !== undefined;
}

export function showResult(): void {
  stopWatching();
  session.setState({ isResultHidden: false });
}

/** Plays up to the moment that decides a guess, and stops there. */
export function playToDecision(at: TrueTime): void {
  if (allowsMotion() && session.getState().cursor < at) session.play(true, { at });
  else showDecision(at);
}

export function showDecision(at: TrueTime): void {
  session.play(false);
  showResult();
  session.seek(at);
}

/** A lesson, a presentation and play by hand have veils of their own. A puzzle and a drawing are worked on as a whole. */
function mayHide({ simulation: { scenario, protocol }, keepsEnd, recording, reference }: Session): boolean {
  const ui = useUi.getState();
  const hasOwnVeil = keepsEnd || ui.isStepwise || scenario.faults.some(({ kind }) => kind === 'hold');
  const isWhole = scenario.goal !== undefined || protocol.logicalClock !== undefined || isWordedSheet(scenario);
  return !hasOwnVeil && !isWhole && !recording && !reference && !looksAhead(ui);
}

/** Whether a tool is open that is about the whole run. */
function looksAhead({ dialog, figure, tab, question }: Ui): boolean {
  const isEditor = tab === 'code' || tab === 'rules';
  return dialog === 'share' || isOverview(figure) || isEditor || (tab === 'claims' && question !== undefined);
}

/** The time that an edit gets afterwards is no step of Undo, and no change. */
function isChanged(now: Session, before: Session): boolean {
  if (now.opening !== before.opening) return true;
  const isStep = now.dragBase !== undefined || now.past.at(-1)?.scenario !== before.past.at(-1)?.scenario;
  return isStep && !isSameScenario(now.simulation.scenario, before.simulation.scenario);
}

/** A broken claim settles the result before the run ends. */
function hasHappened({ simulation, cursor }: Session): boolean {
  const isBroken = simulation.verdicts.some(({ holds, at }) => holds === false && at !== null && at <= cursor);
  return isBroken || cursor >= endOf(simulation);
}

function hasPassedLastMoment(state: Session): boolean {
  const run = plannedRun(state);
  if (state.cursor >= endOf(run)) return true;
  const chapter = currentChapter(state);
  if (chapter === undefined || chapter.to < endOf(run)) return false;
  return chapter.moments.every(({ at }) => at <= state.cursor || at >= chapter.to);
}
