/**
 * The store of what is open: page, lesson, presentation and so on. Only the functions in this file change it
 * (docs/dev/adr/page-state.md).
 */
import { createStore } from 'zustand/vanilla';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import type { Recording } from '../../../store/recording.ts';
import type { SessionAside } from '../../../store/session/session.ts';
import type { Session, SessionNow } from '../../../store/session/state.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { leaveUnrelatedPath } from '../../base/browser/leave-path.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { watchMotion } from '../session/playing.ts';
import { session } from '../session/session.ts';
import { NO_LESSON, type Pane, type Ui, useUi } from '../session/ui.ts';
import { useSelected } from '../session/use-selected.ts';
import type { OpenLesson } from './open-lesson.ts';
import { type Crumb, type Page, WORKBENCH, type WorkbenchPage } from './page.ts';
import { sendSurroundings, surroundingsOf } from './surroundings.ts';
import { rememberedDraft } from './writing.ts';

interface Open {
  /** A new object after each navigation. */
  readonly page: Page;
  /** The page's address. undefined: another history entry is being opened. */
  readonly hash: string | undefined;
  /** The address that opens this page without edits. It differs from `hash` once that holds the user's edited run. */
  readonly ownAddress: string;
  /** The page whose links led here, such as a course. */
  readonly origin?: Crumb | undefined;
  /**
   * The workbench's last page and address. Its run stays in the session while other pages are shown. undefined: no run
   * has been opened yet.
   */
  readonly workbench?: { readonly page: WorkbenchPage; readonly hash: string };
  /** The id under which the session's run is saved in *Your runs*. It is set at the first edit. */
  readonly savedId?: string | undefined;
  /** The lesson that is being read on the workbench. */
  readonly lesson?: OpenLesson | undefined;
  /** The lesson editor is open. It stays while its author looks for runs on other pages. */
  readonly isWriting: boolean;
  readonly isPresenting: boolean;
  /** The run of a page other than the workbench, such as a topic's run or a recording. */
  readonly pageRun?: PageRun | undefined;
  /** The workbench's state, stored here while the session shows `pageRun`. */
  readonly setAside?: SetAside | undefined;
}

interface SetAside extends SessionAside {
  readonly view: Partial<Ui>;
  readonly savedId: string | undefined;
}

export interface PageRun extends Subject {
  readonly figure: string | undefined;
  readonly pane?: Pane;
  /** The gallery run that this run comes from. It supplies the list *Things to try*. */
  readonly gallery?: GalleryRun;
  readonly at: TrueTime;
  /** The length of time that the timeline shows at first. */
  readonly shows: Micros | undefined;
  /** On a page with several runs, the address that opens the page with this run selected. */
  readonly address?: string;
  /** A recording comes with its run computed. It has no text, so it is never saved. */
  readonly recorded?: { readonly simulation: Simulation; readonly recording: Recording };
}

const store = createStore<Open>(() => ({
  page: WORKBENCH,
  hash: '',
  ownAddress: '',
  isWriting: rememberedDraft() !== null,
  isPresenting: false,
}));

const updateSurroundings = () => sendSurroundings(store.getState());
store.subscribe(updateSurroundings);
useUi.subscribe(updateSurroundings);
watchMotion(updateSurroundings);
updateSurroundings();

export const getOpen = store.getState;
export const subscribeToOpen = store.subscribe;

export function useOpen<Value>(select: (open: Open) => Value): Value {
  return useSelected(store, select);
}

export const currentPage = (): Page => getOpen().page;
export const usePage = (): Page => useOpen(({ page }) => page);
export const hasNewHash = (): boolean => currentHash() !== getOpen().hash;
export const workbenchState = (): SessionNow => getOpen().setAside?.state ?? session.getState();

/** Whether the page's player shows the session's run and lets the user edit it. */
export function showsRun({ page, pageRun }: Open): boolean {
  return page.kind === 'workbench' || (pageRun !== undefined && pageRun.recorded === undefined);
}

/** The task of the lesson's step. */
export function taskIn({ lesson: open }: Open) {
  return open?.lesson.steps[open.step]?.task;
}

/** Whether a lesson is narrating the run. Its text and its questions then refer to the picture at the playhead. */
export function useIsNarratedByLesson(): boolean {
  return useOpen(({ lesson }) => lesson !== undefined && lesson.place !== 'lab');
}

/** Like `session.subscribe`, but the listener is not called while the session shows another page's run. */
export function subscribeToWorkbench(listener: (now: Session, before: Session) => void): () => void {
  return session.subscribe((now, before) => getOpen().setAside !== undefined || listener(now, before));
}

/** Shows `page` in the current history entry. Leaving the workbench ends an open lesson or presentation. */
export function showPage(page: Page): void {
  closePageRun();
  if (page.kind !== 'workbench') {
    leaveLesson();
    setPresenting(false);
  }
  leaveUnrelatedPath();
  const hasOrigin = page.kind === 'workbench' || page.kind === 'topic';
  store.setState({ ...atAddress({ ...page }), origin: hasOrigin ? history.state?.origin : undefined });
}

/**
 * Forgets the current address, so that the next history entry counts as new even if it has the same address. A page and
 * the workbench have the same address when they show the same run.
 */
export const leaveEntry = (): void => store.setState({ hash: undefined });

/** Records the current address after the page itself has rewritten it. */
export function noteHash(): void {
  leaveUnrelatedPath();
  store.setState(atAddress(currentPage()));
}

function atAddress(page: Page): Partial<Open> {
  const shown = { page, hash: currentHash() };
  const ownAddress = history.state?.page ?? (currentHash() || '#/');
  return { ...shown, ownAddress, ...(page.kind === 'workbench' && { workbench: { ...shown, page } }) };
}

export const setSavedId = (savedId: string | undefined): void => store.setState({ savedId });
export const setWriting = (isWriting: boolean): void => store.setState({ isWriting });
export const showLesson = (lesson: OpenLesson): void => store.setState({ lesson });

export function setPresenting(isPresenting: boolean): void {
  useUi.setState({ isStepwise: isPresenting });
  store.setState({ isPresenting });
}

export function leaveLesson(): void {
  useUi.setState(NO_LESSON);
  store.setState({ lesson: undefined });
}

/** Opens a page's own run in the session. The workbench's run is set aside until the next navigation. */
export function openPageRun(run: PageRun): void {
  const isFirst = getOpen().pageRun === undefined;
  store.setState({ pageRun: run, setAside: workbenchToKeep(), savedId: undefined });
  useUi.setState({ figure: run.figure, pane: run.pane, popover: undefined, ...(isFirst && { tab: 'guide' }) });
  if (run.recorded === undefined) return session.open(run.scenario, run.protocol, run.at, run.shows);
  session.show(run.recorded.simulation, run.at, run.recorded.recording);
}

export function closePageRun(): void {
  if (getOpen().setAside === undefined) return;
  const { view, savedId, ...aside } = workbenchToKeep();
  // Clear `pageRun` before the restore and `setAside` after it, so that neither the page nor the workbench mistakes the
  // switch of runs for an edit.
  store.setState({ pageRun: undefined, savedId });
  useUi.setState({ ...view, popover: undefined });
  session.restore(aside, surroundingsOf(getOpen()));
  store.setState({ setAside: undefined });
}

/**
 * The workbench state to restore later. If the page has edited the same saved run that the workbench has open, the
 * page's edits are included.
 */
function workbenchToKeep(): SetAside {
  const { setAside, savedId } = getOpen();
  const { figure, pane, tab, statechartOf } = useUi.getState();
  const current = session.setAside();
  const { state } = current;
  if (setAside === undefined) return { ...current, view: { figure, pane, tab, statechartOf }, savedId };
  const isEdited = state.past.length + state.future.length > 0;
  return isEdited && savedId !== undefined && savedId === setAside.savedId ? { ...setAside, ...current } : setAside;
}
