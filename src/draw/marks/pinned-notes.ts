/** An author's notes and names of events. Unlike the lab's own labels, none is left out for lack of room. */

import { type Box, boundsOf, centreOf, overlaps, padded, type Size } from '../../core/base/geometry.ts';
import type { PlacedMark } from '../../story/marks/placed-marks.ts';
import { cheapestPlace } from '../label-place.ts';
import { placesAround } from '../reason.ts';
import type { Occupied } from '../scene/elements/labels.ts';
import { circle, labelled, line, rect, type Shape, text } from '../shapes.ts';
import { balanced, FONTS, type Font, textWidth, wordsOf } from '../text.ts';
import { passesThrough } from '../track.ts';
import type { Markable } from './markable.ts';

const PAINTS = {
  note: { fill: 'changed', stroke: 'role-seeking', ink: 'ink' },
  name: { fill: 'role-seeking', stroke: 'role-seeking', ink: 'surface' },
} as const;

/** In ems. A place's cost is in ems of distance too. */
const GAPS = [0.5, 1.2, 2, 3, 4.5, 6.5, 9, 12];
const WIDTHS = [22, 14, 9];
const LINE_HEIGHT = 1.22;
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
      const font = { ...FONTS.strong, size: fontSize };
      const place = anchor && bestPlace(words, anchor, font, taken, faint);
      if (!place) return [];
      const { box, stem, lines } = place;
      const { fill, stroke, ink } = PAINTS[wanted];
      const { x, y } = centreOf(box);
      taken.labels.push(box);
      taken.arrows.push(stem);
      return labelled(words, [
        line(stem, { stroke }),
        circle(stem[0], 3, { fill: stroke }),
        rect(box, 5, { fill, stroke }),
        ...lines.map((one, row) =>
          text(one, { x, y: y + (row - (lines.length - 1) / 2) * LINE_HEIGHT * fontSize }, font, ink, 'middle'),
        ),
      ]);
    }),
  );
}

function bestPlace(words: string, anchor: Box, font: Font, taken: Occupied, faint: Occupied['arrows']) {
  const { frame, labels, cards, arrows } = taken;
  const em = font.size;
  const longestWord = Math.max(...wordsOf(words).map((word) => textWidth(word, font)));
  const places = WIDTHS.flatMap((ems) => {
    const lines = balanced(words, font, Math.min(Math.max(ems * em, longestWord), frame.width - 2 * em));
    const width = Math.max(0, ...lines.map((one) => textWidth(one, font))) + em;
    const size = { width, height: (LINE_HEIGHT * lines.length + 0.4) * em };
    return GAPS.flatMap((gap) =>
      placesAround(anchor, size, em, gap, frame).map((one) => ({
        ...one,
        lines,
        cost: one.cost + gap + COSTS.line * lines.length,
      })),
    );
  });
  const strong = arrows.filter((points) => !faint.includes(points));
  return cheapestPlace(places, ({ box, stem }) => {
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
  });
}

/** The share of `box` that lies over `other`. */
function shareOver(box: Box, other: Box): number {
  const both = boundsOf([box, other]);
  const shared = (side: keyof Size) => Math.max(box[side] + other[side] - both[side], 0) / box[side];
  return shared('width') * shared('height');
}
