/** What is open, as one value. Only the transitions in this file change it (docs/dev/adr/page-state.md). */
import { createStore } from 'zustand/vanilla';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Micros, TrueTime } from '../../../core/sim/scenario.ts';
import type { Recording } from '../../../store/recording.ts';
import type { Session } from '../../../store/session.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { session, useSelected } from '../session/session.ts';
import { NO_LESSON, type Ui, useUi } from '../session/ui.ts';
import type { OpenLesson } from './open-lesson.ts';
import { type Crumb, type Page, WORKBENCH, type WorkbenchPage } from './page.ts';
import { rememberedDraft } from './writing.ts';

interface Open {
  /** A new object after each navigation. */
  readonly page: Page;
  /** The page's address. While another one is loading, the browser's differs. */
  readonly hash: string;
  /** The page whose links led here, such as a course. */
  readonly origin?: Crumb | undefined;
  /** The workbench as it was shown last. Its run stays in the session on other pages. undefined: no run was opened. */
  readonly workbench?: { readonly page: WorkbenchPage; readonly hash: string };
  /** The record of that run in *Your runs*, from its first edit on. */
  readonly savedId?: string | undefined;
  /** The lesson that is being read on the workbench. */
  readonly lesson?: OpenLesson | undefined;
  /** The lesson editor is open. It stays while its author looks for runs on other pages. */
  readonly isWriting: boolean;
  readonly isPresenting: boolean;
  /** The run that another page plays, such as a topic's or a recording. It is never saved. */
  readonly pageRun?: PageRun | undefined;
  /** The workbench's state meanwhile. */
  readonly setAside?: { readonly state: Session; readonly view: Partial<Ui> } | undefined;
}

export interface PageRun extends Subject {
  readonly figure: string | undefined;
  readonly at: TrueTime;
  /** The width of the timeline. */
  readonly shows: Micros | undefined;
  /** A recording comes with its run computed. */
  readonly recorded?: { readonly simulation: Simulation; readonly recording: Recording };
}

const store = createStore<Open>(() => ({
  page: WORKBENCH,
  hash: '',
  isWriting: rememberedDraft() !== null,
  isPresenting: false,
}));

export const getOpen = store.getState;
export const subscribeToOpen = store.subscribe;

export function useOpen<Value>(select: (open: Open) => Value): Value {
  return useSelected(store, select);
}

export const currentPage = (): Page => getOpen().page;
export const usePage = (): Page => useOpen(({ page }) => page);
export const hasNewHash = (): boolean => location.hash !== getOpen().hash;
export const workbenchState = (): Session => getOpen().setAside?.state ?? session.getState();

/** Like `session.subscribe`, but silent about the runs of other pages. */
export function subscribeToWorkbench(listener: (now: Session, before: Session) => void): () => void {
  return session.subscribe((now, before) => getOpen().pageRun !== undefined || listener(now, before));
}

/** Shows `page` as the content of the current history entry. Lessons and presentations end with the workbench. */
export function showPage(page: Page): void {
  closePageRun();
  if (page.kind !== 'workbench') {
    leaveLesson();
    setPresenting(false);
  }
  const hasOrigin = page.kind === 'workbench' || page.kind === 'topic';
  store.setState({ ...atAddress({ ...page }), origin: hasOrigin ? history.state?.origin : undefined });
}

/** The page has rewritten its own address. */
export function noteHash(): void {
  store.setState(atAddress(currentPage()));
}

function atAddress(page: Page): Partial<Open> {
  const shown = { page, hash: location.hash };
  return page.kind === 'workbench' ? { ...shown, workbench: { ...shown, page } } : shown;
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
  const { figure, pane, tab, statechartOf } = useUi.getState();
  const { setAside = { state: session.getState(), view: { figure, pane, tab, statechartOf } } } = getOpen();
  store.setState({ pageRun: run, setAside });
  useUi.setState({ figure: run.figure, pane: undefined, popover: undefined });
  if (run.recorded === undefined) return session.open(run.scenario, run.protocol, run.at, run.shows);
  session.show(run.recorded.simulation, run.at);
  session.setState({ recording: run.recorded.recording });
}

export function closePageRun(): void {
  const { setAside } = getOpen();
  if (setAside === undefined) return;
  useUi.setState({ ...setAside.view, popover: undefined });
  session.setState({ ...setAside.state, notice: undefined }, true);
  store.setState({ pageRun: undefined, setAside: undefined });
}
