/** The search for a run that the session's changed rules break. It outlives the tab, and ends with those rules. */
import { FIRST_SECONDS, NOT_BEGUN, type Standing } from '../../../analysis/explore/breaking/search.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { createProgressTimer } from '../../../scheduling/worker.ts';
import type { Session } from '../../../store/session/state.ts';
import { createJob } from '../../base/workers/job.ts';
import { session } from '../../document/session/session.ts';
import { searchInWorkers } from './breaking-workers.ts';

interface BreakingSearch extends Standing {
  /** The rule change that the search is for, as `changeOf` gives it. */
  readonly change?: string;
  /** The scenario that the search began with, as text. */
  readonly base: string;
  /** The count of runs to show. It is ahead of `tried` until a search ends by itself. */
  readonly shown: number;
  /** The short run of `lead`, as text. */
  readonly found?: string;
}

const LONGER_SECONDS = 60;

export const useBreakingSearch = createJob<BreakingSearch>({ ...NOT_BEGUN, base: '', shown: 0 });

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
  search(FIRST_SECONDS, { ...NOT_BEGUN, change, base: printText(plain, protocol), shown: 0 });
}

export function searchLonger(): void {
  search(LONGER_SECONDS, useBreakingSearch.getState());
}

function search(seconds: number, from: BreakingSearch): void {
  void useBreakingSearch.start(async (signal, report) => {
    const unsubscribe = session.subscribe((state) => changeOf(state) !== from.change && useBreakingSearch.reset());
    signal.addEventListener('abort', unsubscribe);
    const isProgressDue = createProgressTimer();
    const onProgress = (shown: number) => isProgressDue() && report({ shown });
    const { standings, shrink } = searchInWorkers(from.base, { seconds, onProgress }, signal, from);
    for await (const { tried, lead } of standings) {
      if (lead !== undefined && lead !== useBreakingSearch.getState().lead) report({ lead, found: await shrink(lead) });
      report({ tried, shown: tried });
    }
  }, from);
}
