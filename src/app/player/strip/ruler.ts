/** The strip's ruler. Its axis is not to scale, so each stretch gets the roundest times for which it has room. */

import { ticks } from 'd3';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { type TimeScale, xOf } from '../../../draw/timeline/axes/scale.ts';

export interface Ruler {
  /** At equal times, px. */
  readonly marks: readonly number[];
  readonly labels: readonly { readonly x: number; readonly text: string }[];
}

const FONT = { ...FONTS.label, size: 13 } as const;
/** The least space after a label, the mean one between two marks, and that at which there are enough labels, px. */
const GAP = { label: 60, mark: 9, enough: 200 } as const;
/** About so many times are tried as labels, in this order. */
const COUNTS = [2, 5, 10, 50, 100];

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
  for (const count of COUNTS) if (labels.length * GAP.enough < width) times(count).forEach(tryLabel);
  return { marks: [...new Set(times(width / GAP.mark).map(placeOf))], labels };
}
