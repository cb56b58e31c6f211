/** How links say that a result is hidden, and how a guess is decided. The session's statechart keeps the veil itself. */
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { plannedRun } from '../../../store/live.ts';
import { hasPress } from '../../../store/session/hidden-result.ts';
import { originOf } from '../../../story/origin.ts';
import { session } from './session.ts';
import { type Pane, useUi } from './ui.ts';

/** For a run that is opened with presses. `trustsLines`: lines that no gallery run has count as presses too. */
export function hideOpenedResult({ hidesResult }: LinkView, trustsLines: boolean): void {
  const { ownFaults, ownRequests } = originOf(plannedRun(session.getState()));
  if (hidesResult || (trustsLines && ownFaults.length + ownRequests.length > 0))
    session.hideOpened(hidesResult === true);
}

/** A scenario does not say which of its lines were pressed, so a link says that some were. */
export function pressPairs(): LinkView {
  return hasPress(session.getState()) && !isFigureOfGalleryRun(useUi.getState().shownPane) ? { hidesResult: true } : {};
}

/** There the lines that the gallery run lacks are presses. A link to a timeline may be about the whole run. */
export function isFigureOfGalleryRun(pane: Pane = 'stage'): boolean {
  return pane === 'stage' && originOf(session.getState().simulation).gallery !== undefined;
}

/** Plays up to the moment that decides a guess, and stops there. */
export function playToDecision(at: TrueTime): void {
  const { allowsMotion, cursor } = session.getState();
  if (allowsMotion && cursor < at) session.play({ at });
  else showDecision(at);
}

export function showDecision(at: TrueTime): void {
  session.showResult();
  session.stop(at);
}
