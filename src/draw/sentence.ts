/** Draws the sentence above a figure. */

import type { Point } from '../core/base/geometry.ts';
import type { World } from '../core/sim/world.ts';
import type { Moment } from '../story/moments/moment.ts';
import type { Run } from './scene/input/content.ts';
import { type SentencePart, sentenceAt } from './sentence-at.ts';
import { type TextShape, text } from './shapes.ts';
import { type Font, textWidth, wrapped } from './text.ts';

export type { SentencePart };

/** A line does not break inside a vector or around an operator. */
const FORMULA = /\[[\d, ]+\]|\([^()]*[<>][^()]*\)|(?:\w+\(\d+, )?\S+(?: [+=<>] \S+)+/g;
/** Stands for such a space, at about its width, while the lines are broken. */
const JOINER = '.';

/** After its moment, a sentence ends with that moment's time. It turns grey when the run has moved on. */
export function sentenceParts(
  run: Run,
  world: World,
  moment: Moment | undefined,
  figure?: string,
): readonly SentencePart[] {
  const { parts, date, age } = sentenceAt(run, world, moment, figure);
  if (age === 'present') return parts;
  return [...parts, { text: date, color: undefined }].map((part) =>
    age === 'outdated' ? { text: part.text, color: undefined, isMuted: true } : part,
  );
}

export function plainText(parts: readonly SentencePart[]): string {
  return parts.map((part) => part.text).join('');
}

/** `corner` is the top left of the text. */
export function drawSentence(
  parts: readonly SentencePart[],
  corner: Point,
  width: number,
  font: Font,
): readonly TextShape[] {
  const bold: Font = { ...font, weight: 650 };
  const whole = plainText(parts);
  let read = 0;
  const joined = whole.replace(FORMULA, (formula) =>
    textWidth(formula, bold) < width / 2 ? formula.replaceAll(' ', JOINER) : formula,
  );
  return linesOf(joined, bold, width).flatMap((words, index) => {
    const start = Math.max(read, joined.indexOf(words, read));
    const line = joined.startsWith(words, start) ? whole.slice(start, start + words.length) : words;
    read = start + line.length;
    const y = corner.y + (index + 0.5) * 1.3 * font.size;
    let x = corner.x;
    let offset = -start;
    return parts.flatMap(({ text: { length }, color, isMuted }) => {
      const piece = line.slice(Math.max(0, offset), Math.max(0, offset + length));
      const face = color === undefined ? font : bold;
      // SVG drops the spaces at both ends of a text.
      const shape = text(
        piece.trim(),
        { x: x + (piece.startsWith(' ') ? textWidth(' ', face) : 0), y },
        face,
        color ?? (isMuted ? 'muted' : 'ink'),
      );
      [x, offset] = [x + textWidth(piece, face), offset + length];
      return shape.text === '' ? [] : [shape];
    });
  });
}

/** Two lines break at the end of a sentence or clause, if both parts then fit. */
function linesOf(words: string, font: Font, width: number): readonly string[] {
  const lines = wrapped(words, font, width);
  if (lines.length !== 2) return lines;
  const breaks = [...words.matchAll(/, (?=\p{Ll})/gu), ...words.matchAll(/[:;] /g), ...words.matchAll(/\. /g)];
  const fits = (line: string) => textWidth(line, font) <= width && textWidth(line, font) > width / 4;
  return (
    breaks
      .map(({ index }) => [words.slice(0, index + 1), words.slice(index + 2)])
      .findLast((both) => both.every(fits)) ?? lines
  );
}
