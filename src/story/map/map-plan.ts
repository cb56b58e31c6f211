/** What a map will try: its fault, its rows and its axis. */

import type { Micros, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Moment } from '../moments/moment.ts';
import { type Spacing, spacingOf } from '../view/spacing.ts';
import type { TimeSpan } from '../view/time-span.ts';
import type { MapFault } from './map-figure.ts';

/** A process, or the two ends of a link. */
export type Target = readonly [ProcessId] | readonly [ProcessId, ProcessId];

/** Its span is the run, or one chapter of a long run. */
export interface MapPlan extends TimeSpan {
  readonly fault: MapFault;
  /** Of the downtime, the pause or the clock's jump. */
  readonly length: Micros;
  readonly moments: readonly Pick<Moment, 'at' | 'title'>[];
  /** The run has damage even without the new fault. */
  readonly goesWrong: boolean;
  /** The run's outcome, with ids; empty before the last chapter. */
  readonly ending: string;
  readonly targets: readonly Target[];
  /** The number of further targets, which have less traffic. */
  readonly omitted: number;
  /** Why the run has no map. There are no targets then. */
  readonly obstacle: string | undefined;
}

/** More rows could not be read on a slide. */
export const MAX_ROWS = 16;

/** From 0 to 1. As on the strip, the moments are evenly spaced. */
export function shareAt(plan: MapPlan, at: TrueTime): number {
  return axisOf(plan)(at);
}

export function timeAtShare(plan: MapPlan, share: number): TrueTime {
  return Math.round(axisOf(plan).invert(share));
}

function axisOf({ from, to, moments }: MapPlan): Spacing {
  const times = [from, ...moments.map(({ at }) => at).filter((at) => at > from && at < to)];
  const knots = [...times, Math.max(to, from + 1)];
  return spacingOf(
    knots,
    knots.map((_, index) => index / times.length),
  );
}
