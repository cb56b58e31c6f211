/** An axis that is not to scale: a strictly increasing map of true time to places, linear between its knots. */

// Not from `d3`, which would bring into the first load all that any page uses of it.
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import type { TimeSpan } from './time-span.ts';

/** Its domain has the knots, from the beginning of the axis to its end. Its range begins at 0. */
export type Spacing = ScaleLinear<number, number>;

/** The times and places of at least two knots, both strictly increasing. */
export function spacingOf(times: readonly TrueTime[], places = times.map((_, index) => index)): Spacing {
  return scaleLinear(times, places);
}

/** Without a spacing, the place of a time is that time. Beyond the knots, the first and the last stretch go on. */
export function placeOf(spacing: Spacing | undefined, at: TrueTime): number {
  return spacing === undefined || !Number.isFinite(at) ? at : spacing(at);
}

/** The inverse of `placeOf`; not rounded. */
export function timeOf(spacing: Spacing | undefined, place: number): TrueTime {
  return spacing === undefined ? place : spacing.invert(place);
}

/** Pans or zooms a view as it is seen: `change` gets the view and the length of the run in places. */
export function changeView(
  spacing: Spacing | undefined,
  view: TimeSpan,
  duration: Micros,
  change: (view: TimeSpan, length: number) => TimeSpan,
): TimeSpan {
  const seen = { from: placeOf(spacing, view.from), to: placeOf(spacing, view.to) };
  const { from, to } = change(seen, placeOf(spacing, duration));
  return { from: timeOf(spacing, from), to: timeOf(spacing, to) };
}
