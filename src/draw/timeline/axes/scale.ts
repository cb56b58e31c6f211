/** The time scale: converts between true time and pixels. */

import { causalStep } from '#strings/scene.ts';
import { thousands, timeText } from '../../../core/base/words.ts';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import { CAUSAL_STEP } from '../../../core/model/trace/trace-event.ts';
import { placeOf, type Spacing, timeOf } from '../../../story/view/spacing.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';

/** Padding at both ends of the axis, so that symbols there are not clipped, px. */
export const PAD = 10;

/** `x = origin + place × rate`, where `place` is the time itself, or its place in `spacing`. */
export interface TimeMap {
  readonly origin: number;
  /** Pixels per µs, or per unit of `spacing`. */
  readonly rate: number;
  readonly spacing: Spacing | undefined;
}

export interface TimeScale extends TimeMap {
  readonly window: TimeSpan;
  /** Width of the lane area, px. */
  readonly width: number;

  /** Spans shorter than this are narrower than a pixel, µs; 0 where any span may be wide. */
  readonly grain: Micros;
  /** The axis counts causal steps: no times are known. */
  readonly timeless: boolean;
}

/** The scale that shows `window` in `width` pixels. */
export function timeScale(window: TimeSpan, width: number, timeless = false, spacing?: Spacing): TimeScale {
  const from = placeOf(spacing, window.from);
  const to = placeOf(spacing, window.to);
  const pixels = Math.max(width - 2 * PAD, 1);
  const rate = pixels / Math.max(to - from, 1);

  const grain = spacing ? 0 : Math.max(window.to - window.from, 1) / pixels;
  return { window, width, rate, origin: PAD - from * rate, spacing, grain, timeless };
}

export function xOf(scale: TimeMap, at: TrueTime): number {
  return scale.origin + placeOf(scale.spacing, at) * scale.rate;
}

/** Not rounded, not clamped. */
export function timeAt(scale: TimeMap, x: number): TrueTime {
  return timeOf(scale.spacing, (x - scale.origin) / scale.rate);
}

/** The visible time range, including the padding. */
export function shown(scale: TimeScale): TimeSpan {
  return { from: timeAt(scale, 0), to: timeAt(scale, scale.width) };
}

/** Formats a causal depth, such as `step 12`. */
export function stepText(at: TrueTime): string {
  return causalStep(thousands(Math.round(at / CAUSAL_STEP)));
}

/** Formats an event's time, or its causal step if the trace has no times. */
export function placeText(trace: { readonly timeless: boolean }, at: TrueTime): string {
  return trace.timeless ? stepText(at) : timeText(at);
}

/** Whether time runs at one rate through the whole view. */
export function isToScale({ spacing, window: { from, to } }: TimeScale): boolean {
  return !spacing?.domain().some((at) => at > from + 1 && at < to - 1);
}

/** A pointer this near to a knot means that knot, px. */
const SNAP = 3;

/** The time that a pointer means. Beside a fold, one pixel would otherwise miss a fault by many events. */
export function pointedTime(scale: TimeMap, x: number): TrueTime {
  const away = (at: TrueTime) => Math.abs(xOf(scale, at) - x);
  const [knot] = (scale.spacing?.domain() ?? []).filter((at) => away(at) <= SNAP).sort((a, b) => away(a) - away(b));
  return knot ?? timeAt(scale, x);
}
