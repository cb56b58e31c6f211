/** The search for a breaking run, in workers. */
import { findLeads, type Standing } from '../../../analysis/explore/breaking/search.ts';
import type { Lead } from '../../../analysis/explore/breaking/tries.ts';
import type { Sharing } from '../../../analysis/explore/search.ts';
import { ON_PAGE, startSearchWorkers } from './search-workers.ts';

/** Runs per call. The first tries are long and likely to hit, so each worker gets few. */
const BATCH = 4;

interface RunningSearch {
  readonly standings: AsyncGenerator<Standing>;
  /** Gives the lead's short run, as text. */
  shrink(lead: Lead): Promise<string>;
}

/** `base` is a scenario with changed rules, as text. `signal` ends the workers. */
export function searchInWorkers(
  base: string,
  limits: Pick<Sharing, 'seconds' | 'onProgress'>,
  signal: AbortSignal,
  from?: Standing,
): RunningSearch {
  const workers = startSearchWorkers(signal);
  return {
    standings: findLeads(
      workers.all.map((call) => (first, end, toBeat) => call((api) => api.firstLead(base, first, end, toBeat))),
      { ...ON_PAGE, batch: BATCH, ...limits },
      from,
    ),
    shrink: (lead) => workers.first((api) => api.shrinkLead(base, lead)),
  };
}
