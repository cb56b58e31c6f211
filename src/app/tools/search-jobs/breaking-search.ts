/** The search for a run that the session's changed rules break. It outlives the tab, and ends with those rules. */
import { create } from 'zustand';
import { FIRST_SECONDS, NOT_BEGUN, type Standing } from '../../../analysis/explore/breaking/search.ts';
import { printText } from '../../../core/scenario/print.ts';
import { createProgressTimer } from '../../../scheduling/worker.ts';
import type { Session } from '../../../store/session.ts';
import { session } from '../../document/session/session.ts';
import { searchInWorkers } from './breaking-workers.ts';
import { failureText } from './explore-run.ts';

interface BreakingSearch extends Standing {
  /** The `changeOf` that is searched. */
  readonly change: string | undefined;
  /** The scenario that the search began with, as text. */
  readonly base: string;
  readonly isBusy: boolean;
  readonly isStopped: boolean;
  /** The count of runs to show. It is ahead of `tried` until a search ends by itself. */
  readonly shown: number;
  /** The short run of `lead`, as text. */
  readonly found: string | undefined;
  readonly error: string | undefined;
}

const IDLE: BreakingSearch = {
  ...NOT_BEGUN,
  change: undefined,
  base: '',
  isBusy: false,
  isStopped: false,
  shown: 0,
  found: undefined,
  error: undefined,
};
const LONGER_SECONDS = 60;

export const useBreakingSearch = create<BreakingSearch>(() => IDLE);

let running: AbortController | undefined;

/** The same for all scenarios that run the same changed rules; undefined if no rule is changed. */
export function changeOf({ simulation: { scenario } }: Session): string | undefined {
  return scenario.rules && JSON.stringify([scenario.protocol, scenario.rules]);
}

/** Does nothing if these rules have their search already. */
export function searchOnce(change: string): void {
  if (useBreakingSearch.getState().change === change) return;
  const { scenario, protocol } = session.getState().simulation;
  // Claims in code are written for their own scenario, not for the gallery's.
  const { code: _, ...plain } = scenario;
  useBreakingSearch.setState({ ...IDLE, change, base: printText(plain, protocol) });
  void search(FIRST_SECONDS);
}

export function searchLonger(): void {
  void search(LONGER_SECONDS);
}

export function stopSearch(): void {
  running?.abort();
  useBreakingSearch.setState({ isBusy: false, isStopped: true });
}

async function search(seconds: number): Promise<void> {
  running?.abort();
  const controller = new AbortController();
  running = controller;
  const { signal } = controller;
  const before = useBreakingSearch.getState();
  const update = (state: Partial<BreakingSearch>) => signal.aborted || useBreakingSearch.setState(state);
  const unsubscribe = session.subscribe((state) => {
    if (changeOf(state) === before.change) return;
    update(IDLE);
    controller.abort();
  });
  signal.addEventListener('abort', unsubscribe);
  const isProgressDue = createProgressTimer();
  update({ isBusy: true, isStopped: false, error: undefined });
  try {
    const onProgress = (shown: number) => isProgressDue() && update({ shown });
    const { standings, shrink } = searchInWorkers(before.base, { seconds, onProgress }, signal, before);
    for await (const { tried, lead } of standings) {
      if (lead !== undefined && lead !== useBreakingSearch.getState().lead) update({ lead, found: await shrink(lead) });
      update({ tried, shown: tried });
    }
  } catch (error) {
    update({ error: failureText(error) });
  }
  update({ isBusy: false });
  controller.abort();
}
