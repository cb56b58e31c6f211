/** The current run's link and address, and the id under which this browser saves it. */

import type { Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { encodeLink, encodeSealedLink, fitsInLink } from '../../../core/scenario/link/link.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { hasSameText } from '../../../core/scenario/same-text.ts';
import { plannedRun } from '../../../store/live.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { pressPairs } from '../session/hide-result.ts';
import { questionLinkParams } from '../session/link-question.ts';
import { session } from '../session/session.ts';
import { timelinePairs } from '../session/timeline-view.ts';
import { type Pane, useUi } from '../session/ui.ts';
import { getOpen, hasNewHash, setSavedId } from './open.ts';
import { replaceAddress } from './replace-address.ts';

/** Each history entry names its run, so that a reload or Back continues with that run. */
export function setCurrentRunId(id: string | undefined): void {
  if (getOpen().savedId === id) return;
  setSavedId(id);
  if (id !== undefined) writeAddress();
}

export function currentLink(): string {
  const { simulation, cursor } = session.getState();
  return encodeLink(simulation.scenario, simulation.protocol, { at: Math.round(cursor) });
}

/** The link with a checksum, for sending to others. */
export function linkToShare(): string {
  const { simulation, cursor } = session.getState();
  return encodeSealedLink(simulation.scenario, simulation.protocol, { at: Math.round(cursor), ...shownPairs() });
}

/** The planned run's link; if that is too long, the address of its saved record. */
export function currentAddress(): string {
  const { scenario, protocol } = plannedRun(session.getState());
  const at = Math.min(Math.round(session.getState().cursor), scenario.duration);
  const link = encodeLink(scenario, protocol, { at, ...shownPairs() });
  const { savedId } = getOpen();
  return fitsInLink(link) || savedId === undefined ? link : `#/yours/${savedId}`;
}

/** A plot is the point of its scenario, so its address opens it. */
export function shownPairs(): LinkView {
  const { figure } = useUi.getState();
  return {
    ...((figure === PLOT_FIGURE || figure === DIAGRAM_FIGURE) && { view: figure }),
    ...timelinePairs(),
    ...pressPairs(),
    ...questionLinkParams(),
  };
}

/** The state of a saved run's history entry. Any entry may also have an `origin`. */
export interface Entry {
  readonly run: string;
  readonly at: TrueTime;
  /** The user had paused there, so a reload keeps that pause. */
  readonly isPaused?: boolean;
  /** The figure that was chosen, or the editor. */
  readonly view: string | undefined;
  readonly pane?: Pane | undefined;
  /** In a lesson: the step, from 0, whose run the learner has changed. */
  readonly step?: number;
  /** The address of the page or lesson on which the run was edited. A reload or Back shows the run there. */
  readonly page?: string;
}

export function currentEntry(): Entry | null {
  const { savedId } = getOpen();
  if (savedId === undefined) return null;
  const { tab, figure, pane } = useUi.getState();
  const { cursor, isPausedByUser } = session.getState();
  const view = tab === 'code' ? tab : figure;
  return { run: savedId, at: Math.round(cursor), view, pane, ...(isPausedByUser && { isPaused: true }) };
}

/** Makes the address share the run that is shown. Does nothing on a page without a run. */
export function writeAddress(): void {
  // A new address is being opened and must not be overwritten.
  if (hasNewHash()) return;
  const { page, pageRun, lesson, ownAddress } = getOpen();
  const entry = currentEntry();
  if (pageRun !== undefined) return writeOnPage(pageRun.address ?? ownAddress, pageRun.scenario, entry);
  if (page.kind !== 'workbench') return;
  if (lesson !== undefined) {
    const atStep = entry && { ...entry, step: lesson.step };
    // A lesson that its author is trying out has no address to return to.
    if (!ownAddress.startsWith('#/lesson/')) return replaceAddress(currentHash(), atStep);
    return writeOnPage(ownAddress, lesson.scenario, atStep);
  }
  const address = currentAddress();
  // A run that is too long for a link has no address until it is saved.
  if (address.startsWith('#/') || fitsInLink(address)) replaceAddress(address, entry);
}

/** A page keeps its own address while it shows its `original` run. */
function writeOnPage(page: string, original: Scenario, entry: Entry | null): void {
  if (entry !== null) {
    const isOriginal = hasSameText(plannedRun(session.getState()).scenario, original);
    replaceAddress(isOriginal ? page : currentAddress(), { ...entry, page });
  } else if (history.state?.run !== undefined || page !== getOpen().ownAddress) replaceAddress(page);
}
