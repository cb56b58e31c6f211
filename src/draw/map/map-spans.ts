/** One span of a map, and the legend that explains them all. */

import * as strings from '#strings/map.ts';
import { type Box, clamp } from '../../core/base/geometry.ts';
import { type Difference, isWorse } from '../../story/effects/difference.ts';
import { SEVERITY_WORDS } from '../../story/map/spans.ts';
import { linesBelow, rect, type Shape, text } from '../shapes.ts';
import { balanced, type Font, textWidth, wrapped } from '../text.ts';
import { PALE, SEVERITY_STYLES } from './severity-styles.ts';

const SWATCH = { width: 18, height: 16, gap: 5, after: 14 };

/** Where a run was tried, px. */
export type Mark = Pick<Box, 'x' | 'width'>;

interface SpanShown {
  readonly box: Box;
  readonly shown: Difference;
  readonly marks: readonly Mark[];
}

export const MARK_WIDTH = 2;
/** A span up to this wide is hardly more than its marks, and would be overlooked if it were pale, px. */
const THIN = 3;

/** A pale bar on solid marks. It shows the first of `wordings` that fits, or else the severity's sign. */
export function drawSpan({ box, shown, marks }: SpanShown, wordings: readonly string[], plain: Font): readonly Shape[] {
  const { fill, ink, strong, sign } = SEVERITY_STYLES[shown];
  const markHeight = marks.length === 0 ? 0 : clamp(box.height / 6, 4, 10);
  const room = box.height - markHeight;
  const font: Font = { ...plain, weight: isWorse(shown) ? 650 : 500 };
  const lineHeight = font.size + 3;
  const fits = (lines: readonly string[]) =>
    lines.length > 0 && lines.length * lineHeight <= room && !lines.some((one) => one.endsWith('…'));
  const words = box.width >= 40 && wordings.find((one) => fits(wrapped(one, font, box.width - 10)));
  const lines = words ? balanced(words, font, box.width - 10) : textWidth(sign, font) + 2 <= box.width ? [sign] : [];
  const top = box.y + (room - lines.length * lineHeight) / 2;
  const paint =
    shown === 'unknown'
      ? ({ stroke: 'muted', strokeWidth: 1, dash: '2 4', opacity: 0.5 } as const)
      : { fill, opacity: box.width > THIN ? PALE : 1 };
  return [
    rect(box, Math.min(3, box.width / 3), paint),
    ...marks.map((mark) => rect({ ...mark, y: box.y + room, height: markHeight }, 0, { fill: strong })),
    ...linesBelow(lines.filter(Boolean), { x: box.x + box.width / 2, y: top }, lineHeight, font, ink, 'middle'),
  ];
}

/** How to read the map, its colours, and the small print. Its corner is the origin. */
export function drawLegend(severities: readonly Difference[], note: string, width: number, font: Font) {
  const lineHeight = font.size + 7;
  const shapes: Shape[] = [];
  let x = 0;
  let y = lineHeight / 2;
  const reserve = (needed: number) => {
    if (x > 0 && x + needed > width) {
      x = 0;
      y += lineHeight;
    }
    x += needed + SWATCH.after;
    return { x: x - needed - SWATCH.after, y };
  };
  const write = (words: string, fill: 'ink' | 'muted') => {
    for (const one of wrapped(words, font, width)) shapes.push(text(one, reserve(textWidth(one, font)), font, fill));
  };
  write(strings.howToRead, 'ink');
  for (const severity of severities) {
    const at = reserve(SWATCH.width + SWATCH.gap + textWidth(SEVERITY_WORDS[severity], font));
    const box = { x: at.x, y: at.y - SWATCH.height / 2, width: SWATCH.width, height: SWATCH.height };
    shapes.push(...drawSpan({ box, shown: severity, marks: [] }, [], font));
    shapes.push(text(SEVERITY_WORDS[severity], { ...at, x: at.x + SWATCH.width + SWATCH.gap }, font, 'ink'));
  }
  const key = reserve(SWATCH.width + SWATCH.gap + textWidth(strings.aRunTried, font));
  for (const offset of [2, 8, 14])
    shapes.push(rect({ x: key.x + offset, y: key.y - 5, width: MARK_WIDTH, height: 10 }, 0, { fill: 'muted' }));
  shapes.push(text(strings.aRunTried, { ...key, x: key.x + SWATCH.width + SWATCH.gap }, font, 'ink'));
  write(strings.paleIsGuess, 'ink');
  x = width;
  write(note, 'muted');
  return { shapes, height: y + lineHeight / 2 };
}
