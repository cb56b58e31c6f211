/** How much room a diagram's events and lanes get at first. */

import { clamp, type Size } from '../../../core/base/geometry.ts';
import type { Content } from './content.ts';
import type { LabelSide } from './place-words.ts';
import { type Direction, turningOf } from './turning.ts';

export interface SpacingOptions extends Direction {
  readonly isToScale?: boolean;
  /** For a phone. */
  readonly isTight?: boolean;
}

export interface Spacing {
  readonly gap: number;
  /** Between two events, or to scale for one µs, px. */
  readonly step: number;
  /** Of a whole span to scale. */
  readonly length: number;
  readonly isToScale: boolean;
  /** The ways to place the labels of messages, the best first. */
  readonly manners: readonly (readonly LabelSide[])[];
}

/** Few lanes share `breadth`, and up to `broadest` if their labels are long, px. */
const SIZES = {
  sideways: { step: 45, gap: 90, length: 660, breadth: 130, broadest: 130 },
  upright: { step: 27, gap: 160, length: 440, breadth: 380, broadest: 620 },
};
/** To scale, few lanes have room for a label and a stamp from the start, so that they stay where they are. */
const ROOMY = { gap: 126, breadth: 330 };
const TIGHT = { step: 27, gap: 90, breadth: 0, broadest: 0 };
/** Between the longest label and the lanes on both sides. */
const LABEL_MARGIN = 40;
/** Down between two lanes, labels lie in a column, which is misread unless all are above their arrows or all on them. */
const MANNERS = { column: [[-1], [0], [-1, 0]], free: [[-1, 1, 0]] } as const;

/** `labels` are those of lanes and messages, with time along their width. */
export function spacingFor(
  { lanes, span }: Content,
  options: SpacingOptions,
  labels: readonly (Size | undefined)[],
): Spacing {
  const { isToScale = false, isTight } = options;
  const { isUpright } = turningOf(options);
  const { step, gap, length, breadth, broadest } = {
    ...(isUpright ? SIZES.upright : SIZES.sideways),
    ...(isTight && TIGHT),
  };
  const longest = Math.max(0, ...labels.map((size) => size?.height ?? 0));
  const gaps = Math.max(lanes.length - 1, 1);
  return {
    length,
    isToScale,
    step: isToScale ? length / (span.to - span.from || 1) : step,
    gap: Math.max(
      gap,
      isToScale && !isTight ? Math.min(ROOMY.gap, ROOMY.breadth / gaps) : 0,
      longest + LABEL_MARGIN,
      clamp(2 * longest, breadth / gaps, broadest / gaps),
    ),
    manners: isUpright && gaps === 1 ? MANNERS.column : MANNERS.free,
  };
}
