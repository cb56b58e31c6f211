/** The strip's ruler. The axis is not linear, so labels are placed wherever they fit, the roundest times first. */

import { ticks } from 'd3';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { type TimeScale, xOf } from '../../../draw/timeline/axes/scale.ts';

export interface Ruler {
  /** The x of each tick, px. The ticks are evenly spaced in time. */
  readonly marks: readonly number[];
  readonly labels: readonly { readonly x: number; readonly text: string }[];
}

const FONT = { ...FONTS.label, size: 13 } as const;
/**
 * In px. `label`: the minimum gap between two labels. `mark`: the average gap between two ticks. `enough`: once there
 * is one label for each such distance, no finer labels are tried.
 */
const GAP = { label: 60, mark: 9, enough: 200 } as const;
/** The approximate numbers of label candidates in each pass, from coarse to fine. */
const CANDIDATE_COUNTS = [2, 5, 10, 50, 100];

export function rulerOf(scale: TimeScale): Ruler {
  const { window, width } = scale;
  const times = (count: number) => ticks(Math.max(window.from, 0), window.to, count).filter(Number.isInteger);
  const placeOf = (at: number) => Math.round(xOf(scale, at)) + 0.5;
  const labels: { x: number; right: number; text: string }[] = [];
  const tryLabel = (at: number) => {
    const [x, text] = [placeOf(at), `${at / 1_000_000} s`];
    const right = x + textWidth(text, FONT) + 4;
    const isFree = labels.every((one) => one.right + GAP.label <= x || right + GAP.label <= one.x);
    if (isFree && right <= width) labels.push({ x, right, text });
  };
  for (const count of CANDIDATE_COUNTS) if (labels.length * GAP.enough < width) times(count).forEach(tryLabel);
  return { marks: [...new Set(times(width / GAP.mark).map(placeOf))], labels };
}
