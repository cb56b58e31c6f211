/** The time at which an edit at the playhead takes effect. */

import type { TrueTime } from '../core/model/scenario.ts';
import { aimedAt } from '../core/sim/engine/script.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

const MS = 1000;

/**
 * After all events up to the playhead and before the next, so that the past is unchanged. It prefers a whole
 * millisecond, which is easier to read, unless the user has chosen the time (`isExact`). Faults that are added at one
 * instant stay together.
 */
export function editMoment(simulation: Simulation, cursor: TrueTime, isExact = false): TrueTime {
  // A fault at the instant of a dropped message's send would come before that send.
  const hasFault = simulation.scenario.faults.some((fault) => fault.at === cursor && aimedAt(fault) === undefined);
  return hasFault ? cursor : momentAfter(simulation, cursor, isExact);
}

/** The same, but never at the instant of a fault that has happened. */
export function momentAfter({ trace, scenario }: Simulation, cursor: TrueTime, isExact = false): TrueTime {
  const seen = trace.countAt(cursor);
  const earliest = Math.max(Math.ceil(cursor), seen === 0 ? 0 : trace.at(seen - 1) + 1);
  const next = seen < trace.length ? trace.at(seen) : scenario.duration;
  const readable = Math.ceil(earliest / MS) * MS;
  return Math.min(readable <= next && !isExact ? readable : earliest, scenario.duration);
}
