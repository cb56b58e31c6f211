/** What is open, as one value. Only the transitions in this file change it (docs/dev/adr/page-state.md). */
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
import { surround, surroundingsOf } from './surroundings.ts';
import { rememberedDraft } from './writing.ts';

interface Open {
  /** A new object after each navigation. */
  readonly page: Page;
  /** The page's address. undefined: another history entry is being opened. */
  readonly hash: string | undefined;
  /** The address that opens this page afresh. It differs from `hash` while that is the link of the reader's edits. */
  readonly ownAddress: string;
  /** The page whose links led here, such as a course. */
  readonly origin?: Crumb | undefined;
  /** The workbench as it was shown last. Its run stays in the session on other pages. undefined: no run was opened. */
  readonly workbench?: { readonly page: WorkbenchPage; readonly hash: string };
  /** The record of the session's run in *Your runs*, from its first edit on. */
  readonly savedId?: string | undefined;
  /** The lesson that is being read on the workbench. */
  readonly lesson?: OpenLesson | undefined;
  /** The lesson editor is open. It stays while its author looks for runs on other pages. */
  readonly isWriting: boolean;
  readonly isPresenting: boolean;
  /** The run that another page plays, such as a topic's or a recording. */
  readonly pageRun?: PageRun | undefined;
  /** The workbench's state meanwhile. */
  readonly setAside?: SetAside | undefined;
}

interface SetAside extends SessionAside {
  readonly view: Partial<Ui>;
  readonly savedId: string | undefined;
}

export interface PageRun extends Subject {
  readonly figure: string | undefined;
  readonly pane?: Pane;
  /** The gallery run that it is, for its things to try. */
  readonly gallery?: GalleryRun;
  readonly at: TrueTime;
  /** The width of the timeline. */
  readonly shows: Micros | undefined;
  /** On a page with several runs, the address that opens it with this one. */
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

const tellSession = () => surround(store.getState());
store.subscribe(tellSession);
useUi.subscribe(tellSession);
watchMotion(tellSession);
tellSession();

export const getOpen = store.getState;
export const subscribeToOpen = store.subscribe;

export function useOpen<Value>(select: (open: Open) => Value): Value {
  return useSelected(store, select);
}

export const currentPage = (): Page => getOpen().page;
export const usePage = (): Page => useOpen(({ page }) => page);
export const hasNewHash = (): boolean => currentHash() !== getOpen().hash;
export const workbenchState = (): SessionNow => getOpen().setAside?.state ?? session.getState();

/** Whether the page has the session's run in its player, where it can be edited. */
export function showsRun({ page, pageRun }: Open): boolean {
  return page.kind === 'workbench' || (pageRun !== undefined && pageRun.recorded === undefined);
}

/** The task of the lesson's step. */
export function taskIn({ lesson: open }: Open) {
  return open?.lesson.steps[open.step]?.task;
}

/** A lesson tells the run in its own words, and asks about the picture at the playhead. */
export function useIsStory(): boolean {
  return useOpen(({ lesson }) => lesson !== undefined && lesson.place !== 'lab');
}

/** Like `session.subscribe`, but silent about the runs of other pages. */
export function subscribeToWorkbench(listener: (now: Session, before: Session) => void): () => void {
  return session.subscribe((now, before) => getOpen().setAside !== undefined || listener(now, before));
}

/** Shows `page` as the content of the current history entry. Lessons and presentations end with the workbench. */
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

/** Two entries can have one address, such as a page's and the workbench's with the same run. */
export const leaveEntry = (): void => store.setState({ hash: undefined });

/** The page has rewritten its own address. */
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

/** Sets the workbench's run aside, until the next navigation. */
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
  // While the session changes hands, neither the page nor the workbench takes that for an edit.
  store.setState({ pageRun: undefined, savedId });
  useUi.setState({ ...view, popover: undefined });
  session.restore(aside, surroundingsOf(getOpen()));
  store.setState({ setAside: undefined });
}

/** If a page has edited the record that the workbench has open too, the workbench goes on from those edits. */
function workbenchToKeep(): SetAside {
  const { setAside, savedId } = getOpen();
  const { figure, pane, tab, statechartOf } = useUi.getState();
  const current = session.setAside();
  const { state } = current;
  if (setAside === undefined) return { ...current, view: { figure, pane, tab, statechartOf }, savedId };
  const isEdited = state.past.length + state.future.length > 0;
  return isEdited && savedId !== undefined && savedId === setAside.savedId ? { ...setAside, ...current } : setAside;
}
