/** Stretches of a run, and how the one in view moves and widens; nothing here knows about pixels. */
import type { Micros, TrueTime } from '../../core/model/scenario.ts';

/** A stretch of true time, µs. */
export interface TimeSpan {
  readonly from: TrueTime;
  readonly to: TrueTime;
}

/** The narrowest view, µs: below it even single hops of a fast network fill the screen. */
export const NARROWEST = 1_000;

/** `span` widened to at least `NARROWEST` and pushed into the run, its width kept where the run is long enough. */
export function clamp(span: TimeSpan, duration: TrueTime): TimeSpan {
  const width = Math.min(Math.max(span.to - span.from, Math.min(NARROWEST, duration)), duration);
  const from = Math.min(Math.max(span.from, 0), duration - width);
  return { from, to: from + width };
}

/** Shifts by `factor` of the width: 0.25 is a quarter of the view to the right. */
export function pan(view: TimeSpan, factor: number, duration: TrueTime): TimeSpan {
  return shift(view, (view.to - view.from) * factor, duration);
}

/** Shifts by `by` µs. */
export function shift(view: TimeSpan, by: number, duration: TrueTime): TimeSpan {
  return clamp({ from: view.from + by, to: view.to + by }, duration);
}

/** Makes the view `factor` times as wide (2: twice the time) while `at` stays where it is on the screen. */
export function zoom(view: TimeSpan, factor: number, at: TrueTime, duration: TrueTime): TimeSpan {
  const width = view.to - view.from;
  const wanted = Math.min(Math.max(width * factor, Math.min(NARROWEST, duration)), duration);
  const share = width === 0 ? 0.5 : (at - view.from) / width;
  const from = at - wanted * share;
  return clamp({ from, to: from + wanted }, duration);
}

/** The whole run, or `span` with a margin of 8 % of it on each side. */
export function fit(duration: TrueTime, span?: TimeSpan): TimeSpan {
  if (span === undefined) return { from: 0, to: duration };
  const margin = Math.max((span.to - span.from) * 0.08, NARROWEST / 2);
  return clamp({ from: span.from - margin, to: span.to + margin }, duration);
}

/** The view moved, its width kept, where `at` is outside: `before` is the share of it that shows what was before `at`. */
export function follow(view: TimeSpan, at: TrueTime, duration: TrueTime, before = 1 / 8): TimeSpan {
  if (at >= view.from && at <= view.to) return view;
  const width = view.to - view.from;
  return clamp({ from: at - width * before, to: at + width * (1 - before) }, duration);
}

/** The share of a view that stays free on each side of a span that it has moved to. */
const MARGIN = 0.1;

/** A view in true time, moved and widened as little as is needed to hold `span`. */
export function revealing(view: TimeSpan, duration: Micros, span: TimeSpan): TimeSpan {
  if (span.from >= view.from && span.to <= view.to) return view;
  const width = Math.max(view.to - view.from, (span.to - span.from) / (1 - 2 * MARGIN));
  const from = Math.min(Math.max(view.from, span.to - width * (1 - MARGIN)), span.from - width * MARGIN);
  return clamp({ from, to: from + width }, duration);
}
