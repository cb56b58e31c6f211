/** A history row for each start and end of a fault, with the number of messages lost to it. */

import { asSaid } from '#say';
import * as strings from '#strings/run-history.ts';
import { partitionPoint } from '../../core/base/count-while.ts';
import { keptIn, memoize } from '../../core/base/memoize.ts';
import { joined } from '../../core/base/words.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { sendsHitBy } from '../../core/model/trace/fault-hits.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { hitsAllOfKind } from '../../core/sim/staging/written.ts';
import { type FaultOccurrence, faultOccurrences, isLostTo } from '../moments/fault-occurrences.ts';
import { processesIn } from '../moments/labels.ts';
import { type FaultWords, tellFault } from '../moments/tell-fault.ts';
import { isAction } from '../origin.ts';
import { type Fact, firstLine, otherLines } from './row.ts';

/** Cached by scenario, because the text for a fault's end may need a replay, and does not change as the run grows. */
const knownWords = memoize((_: Scenario) => new Map<EventId, FaultWords>());

export function faultFacts(run: Simulation): readonly Fact[] {
  const { trace, scenario, reached } = run;
  const occurrences = faultOccurrences(run).filter(
    ({ fault, start }) => !isAction(run, fault) && trace.at(start) <= Math.max(reached, 0),
  );
  const uncounted = new Set(occurrences.length === 0 ? [] : eventsOfKind(trace, 'lost'));
  return occurrences.map((occurrence): Fact => {
    const { fault, phase, start, event, events } = occurrence;
    // Describe a dropped message as of the time the fault hit it, not the time of its loss.
    const tell = () => tellFault(run, trace.kind(event) === 'lost' ? { ...occurrence, event: start } : occurrence);
    const words = reached < 0 ? tell() : keptIn(knownWords(scenario), start, tell);
    const said = words.row ?? words.text;
    const { costs = [], firstLeftOut = Infinity } = phase === 'begin' ? lossTimesOf(run, occurrence, uncounted) : {};
    const isEnd = phase === 'end' || (phase === 'begin' && fault.kind === 'restart');
    return {
      at: trace.at(start),
      event: start,
      kind: isEnd ? 'end' : 'fault',
      about: fault.kind,
      text: firstLine(said),
      processes: processesIn(run, asSaid(words.text).data),
      stop: trace.at(event),
      growth: (at) => {
        const count = partitionPoint(costs.length, (index) => (costs[index] ?? 0) <= at);
        const tellCost = hitsAllOfKind(fault)
          ? strings.messagesHit
          : fault.kind === 'crash'
            ? strings.lostAtIt
            : at < firstLeftOut
              ? strings.lost
              : strings.lostToRunning;
        return { note: joined([otherLines(said), count > 0 && tellCost(count)]) || undefined };
      },
      tells: (one) => events.includes(one),
    };
  });
}

/**
 * The times of the messages that a fault loses. Each loss counts only for the first matching fault, and is removed from
 * `uncounted`. Losses on a cut link to a crashed process are left out; `firstLeftOut` is the first.
 */
function lossTimesOf(
  { trace }: Simulation,
  { fault, index }: FaultOccurrence,
  uncounted: Set<EventId>,
): { readonly costs?: readonly TrueTime[]; readonly firstLeftOut?: TrueTime | undefined } {
  const timesOf = (events: readonly EventId[] = []) => events.map((id) => trace.at(id));
  if (hitsAllOfKind(fault)) return { costs: timesOf(sendsHitBy(trace, index)) };
  if (!['crash', 'cut', 'partition', 'isolate'].includes(fault.kind)) return {};
  const lost = [...uncounted].filter(isLostTo(trace, fault));
  for (const id of lost) uncounted.delete(id);
  const counts = Map.groupBy(lost, (id) => fault.kind === 'crash' || !isDown(trace, trace.to(id), id));
  return { costs: timesOf(counts.get(true)), firstLeftOut: timesOf(counts.get(false))[0] };
}

const upsAndDowns = memoize((trace: Trace) =>
  [...eventsOfKind(trace, 'crash'), ...eventsOfKind(trace, 'restart')].sort((a, b) => a - b),
);

function isDown(trace: Trace, lane: number, when: EventId): boolean {
  const last = upsAndDowns(trace).findLast((id) => id < when && trace.lane(id) === lane);
  return last !== undefined && trace.kind(last) === 'crash';
}
