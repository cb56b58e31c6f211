/** The history rows that are derived from the trace alone. They are shown whichever moments the narrator chooses. */

import * as strings from '#strings/run-history.ts';
import { memoize } from '../../core/base/memoize.ts';
import { abridged, withoutStop } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { processesIn } from '../moments/labels.ts';
import { findingOf } from '../standing.ts';
import { faultFacts } from './fault-facts.ts';
import { leadFacts } from './lead-facts.ts';
import { recurringRequestFacts, singleRequestFacts } from './request-facts.ts';
import type { Fact } from './row.ts';

const LONGEST_FINDING = 200;

/** In the order of time. */
export const factsOf = memoize((run: Simulation): readonly Fact[] => {
  const faults = faultFacts(run);
  const between = faults.map(({ event }) => event).sort((a, b) => a - b);
  return [
    ...faults,
    ...singleRequestFacts(run),
    ...recurringRequestFacts(run, between),
    ...leadFacts(run),
    ...claimFacts(run),
  ]
    .filter(({ at }) => at <= Math.max(run.reached, 0))
    .sort(inOrder);
});

export function inOrder(a: Pick<Fact, 'at' | 'event'>, b: Pick<Fact, 'at' | 'event'>): number {
  return a.at - b.at || a.event - b.event;
}

const factEvents = memoize((run: Simulation) => new Set(factsOf(run).map(({ event }) => event)));

/** Whether a history row starts at this event. The event then needs a sentence, because the Next button stops there. */
export function beginsFact(run: Simulation, event: EventId): boolean {
  return factEvents(run).has(event);
}

function claimFacts(run: Simulation): readonly Fact[] {
  const { trace, protocol, verdicts } = run;
  return verdicts.flatMap((verdict) => {
    const at: TrueTime | null = verdict.at;
    // A claim about progress that fails only because the run ends is part of the result.
    if (verdict.holds !== false || at === null || (verdict.type !== 'safety' && at >= run.reached)) return [];
    const words = protocol.monitors.find(({ id }) => id === verdict.claim)?.claim ?? verdict.claim;
    const note = abridged(findingOf(run, verdict), LONGEST_FINDING);
    return {
      at,
      event: trace.countAt(at),
      kind: 'broken',
      text: strings.claimBreaks(withoutStop(words)),
      processes: processesIn(run, [note]),
      stop: at,
      growth: () => ({ note }),
      tells: () => false,
    };
  });
}
