/** What may be told of a run while a question about it is open. */

import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

export type Findings = Pick<Simulation, 'verdicts' | 'matches' | 'status' | 'reached'>;

/** As if the run were computed no further than `cursor`: the rest would give the answer away. */
export function findingsAt({ verdicts, matches }: Findings, cursor: TrueTime): Findings {
  return {
    verdicts: verdicts.map((verdict) =>
      verdict.at === null || verdict.at <= cursor
        ? verdict
        : {
            ...verdict,
            holds: verdict.type === 'safety' ? true : null,
            at: null,
            events: [],
            message: '',
            translation: undefined,
          },
    ),
    matches: matches.filter(({ at }) => at <= cursor),
    status: 'running',
    reached: cursor,
  };
}
