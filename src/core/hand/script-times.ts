/** Postpones a scenario's remaining faults and requests, to make time for a hold. */

import type { Fault, Micros, Request, Scenario, TrueTime } from '../model/scenario.ts';
import { editWritten } from '../sim/as-written.ts';
import { endOf } from '../sim/engine/script.ts';
import { isUnresolved } from '../sim/staging/written.ts';

/** Adds `by` to the duration, and to all fault and request times at or after `from`. Conditions stay as they are. */
export function postponed(scenario: Scenario, from: TrueTime, by: Micros): Scenario {
  const moved = (time: TrueTime) => (time >= from ? time + by : time);
  const movedFault = (fault: Fault): Fault => {
    const until = endOf(fault);
    return { ...fault, at: moved(fault.at), ...(until === undefined ? {} : { until: moved(until) }) };
  };
  const movedRequest = ({ when, ...operation }: Request): Request => ({
    ...operation,
    when: 'at' in when ? { at: moved(when.at) } : { ...when, from: moved(when.from), until: moved(when.until) },
  });
  return editWritten(scenario, ({ faults, workload }) => ({
    ...scenario,
    duration: Math.max(scenario.duration, from) + by,
    faults: faults.map((fault) => (isUnresolved(fault) ? fault : movedFault(fault))),
    workload: workload.flatMap((one) =>
      isUnresolved(one) ? one : splitAt(one, from, scenario.model.arrivals === 'random').map(movedRequest),
    ),
  }));
}

/** Splits a repeating request into its occurrences before `time` and the rest. Random ones need all that time. */
export function splitAt(request: Request, time: TrueTime, isRandom = false): readonly Request[] {
  const { when } = request;
  if ('at' in when || when.from >= time || when.until < time) return [request];
  const last = when.from + Math.floor((time - 1 - when.from) / when.every) * when.every;
  const part = (from: TrueTime, until: TrueTime): readonly Request[] => {
    if (from > until) return [];
    return [{ ...request, when: from + when.every > until ? { at: from } : { from, until, every: when.every } }];
  };
  const before =
    isRandom && time - 1 > when.from ? [{ ...request, when: { ...when, until: time - 1 } }] : part(when.from, last);
  return [...before, ...part(last + when.every, when.until)];
}

export function firstTimeOf({ when }: Request): TrueTime {
  return 'at' in when ? when.at : when.from;
}
