/** The time scale: converts between true time and pixels. */

import { causalStep } from '#strings/scene.ts';
import { thousands, timeText } from '../../core/base/words.ts';
import type { Micros, TrueTime } from '../../core/sim/scenario.ts';
import { CAUSAL_STEP } from '../../core/sim/trace/trace.ts';
import { GAP, placeOf, type Spacing, timeOf } from '../../story/view/spacing.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';

/** Padding at both ends of the axis, so that marks there are not clipped, px. */
export const PAD = 10;

/** `x = origin + place × rate`, where `place` is the time itself, or its position under even spacing. */
export interface TimeMap {
  readonly origin: number;
  /** Pixels per µs, or per unit of even spacing. */
  readonly rate: number;
  readonly spacing: Spacing | undefined;
}

export interface TimeScale extends TimeMap {
  readonly window: TimeSpan;
  /** Width of the plot, px. */
  readonly width: number;
  /** From one evenly spaced moment to the next, px; 0 in true time. */
  readonly gap: number;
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
  const gap = spacing === undefined ? 0 : rate * GAP;
  const grain = gap >= 1 ? 0 : Math.max(window.to - window.from, 1) / pixels;
  return { window, width, rate, origin: PAD - from * rate, spacing, gap, grain, timeless };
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
