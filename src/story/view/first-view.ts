/** The initial view of a new run, and where a run ends. */

import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { TimeSpan } from './time-span.ts';

/** The widest initial view, µs. It is narrowed until single messages can be told apart. */
export const FIRST_VIEW = 3_000_000;
const FIRST_EVENTS = 420;
const LEAST_VIEW = 1000;

/**
 * A window around the playhead, `shows` wide; by default narrow enough to tell single messages apart. `fitting`: too
 * little of the run is computed to choose that width yet.
 */
export function fitted(
  simulation: Simulation,
  cursor: TrueTime,
  shows?: Micros,
): { readonly window: TimeSpan; readonly fitting: boolean } {
  const { trace, scenario, reached, status } = simulation;
  const { duration } = scenario;
  const eventsWithin = (span: Micros) => trace.countAt(cursor + span) - trace.countAt(cursor);
  let width = Math.min(shows ?? FIRST_VIEW, duration);
  const known = status !== 'running' || reached >= Math.min(cursor + width, duration);
  const fitting = shows === undefined && !known && eventsWithin(width) <= FIRST_EVENTS;
  while (shows === undefined && width > LEAST_VIEW && eventsWithin(width) > FIRST_EVENTS)
    width = Math.max(width * 0.8, LEAST_VIEW);
  const from = cursor - (shows !== undefined && cursor < width ? cursor : width / 3);
  const start = Math.min(Math.max(from, 0), duration - width);
  return { window: { from: start, to: start + width }, fitting };
}

/** Where a run ends: at its duration, or where it met a limit. */
export function endOf({ scenario, status, reached }: Simulation): TrueTime {
  return status === 'exhausted' ? Math.max(reached, 0) : scenario.duration;
}
