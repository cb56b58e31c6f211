/** An author's notes and names of events. Unlike the lab's own labels, none is left out for lack of room. */

import { type Box, boundsOf, overlaps, padded, type Size } from '../../core/base/geometry.ts';
import type { PlacedMark } from '../../story/marks/placed-marks.ts';
import { type Callout, drawCallout } from '../callout.ts';
import type { Occupied } from '../scene/elements/labels.ts';
import { labelled, type Shape } from '../shapes.ts';
import { balanced, FONTS, type Font, widestOf, wordsOf } from '../text.ts';
import { passesThrough } from '../track.ts';
import type { Markable } from './markable.ts';

const PAINTS = {
  note: { fill: 'changed', stroke: 'role-seeking', ink: 'ink' },
  name: { fill: 'role-seeking', stroke: 'role-seeking', ink: 'surface' },
} as const;

/** In ems. A place's cost is in ems of distance too. */
const GAPS = [0.5, 1.2, 2, 3, 4.5, 6.5, 9, 12];
const WIDTHS = [22, 14, 9];

const COSTS = { line: 0.5, label: 30, card: 2, wholeCard: 30, arrow: 10, faintArrow: 1.2, stemOverLabel: 6 } as const;

/** Adds their boxes to `taken`. A note rather covers the `faint` ones of its arrows than moves far from its target. */
export function drawPinnedNotes(
  marks: readonly PlacedMark[],
  picture: Markable,
  fontSize: number,
  taken: Occupied,
  faint: Occupied['arrows'] = [],
): readonly Shape[] {
  return (['name', 'note'] as const).flatMap((wanted) =>
    marks.flatMap(({ kind, text: words, event, on = event }) => {
      const anchor = kind === wanted && on !== undefined && picture.boxOf(on);
      if (!anchor) return [];
      const wordings = wordingsOf(words, { ...FONTS.strong, size: fontSize }, taken.frame);
      const callout = { wordings, gaps: GAPS, paint: PAINTS[wanted], penalty: penaltyAt(anchor, taken, faint) };
      return labelled(words, drawCallout(callout, anchor, taken));
    }),
  );
}

function wordingsOf(words: string, font: Font, frame: Box): Callout['wordings'] {
  const longestWord = widestOf(wordsOf(words), font);
  return WIDTHS.map((ems) => {
    const lines = balanced(words, font, Math.min(Math.max(ems * font.size, longestWord), frame.width - 2 * font.size));
    return { lines, font, cost: COSTS.line * lines.length };
  });
}

function penaltyAt(anchor: Box, { labels, cards, arrows }: Occupied, faint: Occupied['arrows']): Callout['penalty'] {
  const strong = arrows.filter((points) => !faint.includes(points));
  return ({ box, stem }) => {
    const crossed = (lines: typeof arrows) => lines.filter((points) => passesThrough(points, box)).length;
    const covered = (boxes: readonly Box[]) => boxes.filter((one) => overlaps(one, padded(box, 2))).length;
    return (
      COSTS.label * covered([anchor, ...labels]) +
      COSTS.card * covered(cards) +
      COSTS.wholeCard * cards.reduce((sum, card) => sum + shareOver(box, card), 0) +
      COSTS.arrow * crossed(strong) +
      COSTS.faintArrow * crossed(faint) +
      COSTS.stemOverLabel * labels.filter((one) => passesThrough(stem, padded(one, -1))).length
    );
  };
}

/** The share of `box` that lies over `other`. */
function shareOver(box: Box, other: Box): number {
  const both = boundsOf([box, other]);
  const shared = (side: keyof Size) => Math.max(box[side] + other[side] - both[side], 0) / box[side];
  return shared('width') * shared('height');
}
