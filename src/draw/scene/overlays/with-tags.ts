/** Adds tags, and the tints of a partition's sides, to a finished picture of any form, so that they move nothing. */

import { cross, range } from 'd3';
import { type Box, centreOf, overlaps, padded, type Size } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { labelled, rect, type Shape, text } from '../../shapes.ts';
import { balanced, FONTS, type Font, textFloor, textWidth } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import { isClear, isFree, type Occupied } from '../elements/labels.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';
import { sideHue, type Tag, tagsOf } from './tags.ts';
import { occupiedIn } from './with-reason.ts';

/** How far the tint of a side reaches beyond a process. */
const TINT = 9;
/** The widths at which a tag breaks its lines, in ems. */
const WIDTHS = [16, 9];
const LINE = 1.3;

export function withTags(picture: Picture, input: SceneInput, size: Size): Picture {
  const tags = tagsOf(picture, input);
  if (tags.length === 0) return picture;
  const { cards, sides = [], ground, labels, scale } = picture;
  const least = textFloor(size) / scale;
  const fonts = [Math.max(least, 0.9 * FONTS.strong.size), least].map((em) => ({ ...FONTS.strong, size: em }));
  const occupied = occupiedIn(picture, ground, input.world.at);
  const tints = sides.flatMap((ids, side) =>
    cards
      .filter(({ content }) => ids.includes(content.id))
      .map(({ box, radius }) => rect(padded(box, TINT), radius + TINT, { fill: sideHue(side), opacity: 0.22 })),
  );
  const drawn = tags.flatMap((tag) => {
    const card = cards.find(({ content, shapes }) => content.id === tag.of.id && shapes.length > 0);
    return drawTag(tag, card?.box, fonts, occupied) ?? [];
  });
  return {
    ...picture,
    ground: [...tints, ...ground],
    labels: [...labels, ...drawn.flatMap(({ shapes }) => shapes)],
    tags: drawn,
  };
}

/** `card` is undefined if the picture does not draw the process. */
function drawTag(
  { of, hue, wordings, isOptional }: Tag,
  card: Box | undefined,
  fonts: readonly Font[],
  occupied: Occupied,
): { readonly process: string; readonly box: Box; readonly shapes: readonly Shape[] } | undefined {
  const others = { ...occupied, cards: occupied.cards.filter((box) => box !== card) };
  const atCard = (size: Size) => {
    const clear = (card ? placesAt(card, size) : []).filter(
      (one) => isClear(one, others) && !others.swept.some((box) => !overlaps(box, card ?? one) && overlaps(box, one)),
    );
    return clear.find((one) => !occupied.arrows.some((points) => passesThrough(points, padded(one, -2)))) ?? clear[0];
  };
  const anywhere = (size: Size) => {
    const clear = placesAcross(occupied.frame, size).filter((one) => isClear(one, occupied));
    return clear.find((one) => isFree(one, occupied)) ?? clear[0];
  };
  const attempts = [
    ...wordings.map((one) => ({ ...one, place: atCard })),
    ...(isOptional ? [] : [{ words: `${of.name}, ${wordings[0]?.words}`, bars: 0, place: anywhere }]),
  ];
  for (const [{ words, bars = 0, place }, [font, width]] of cross(attempts, cross(fonts, WIDTHS))) {
    const pitch = font.size / 3;
    const lines = balanced(words, font, width * font.size);
    const longest = Math.max(...lines.map((line) => textWidth(line, font)));
    const box = place({ width: longest + (bars + 2.8) * pitch, height: LINE * font.size * lines.length });
    if (box === undefined) continue;
    occupied.labels.push(box);
    const bar = { y: centreOf(box).y - 1.2 * pitch, width: 0.6 * pitch, height: 2.4 * pitch };
    const shapes = labelled(words, [
      rect(box, 4, { fill: soft(hue), stroke: hue, strokeWidth: 1 }),
      ...range(bars).map((index) => rect({ ...bar, x: box.x + (index + 1) * pitch }, 0, { fill: hue })),
      ...lines.map((line, index) =>
        text(line, { x: box.x + (bars + 1.4) * pitch, y: box.y + (index + 0.5) * LINE * font.size }, font, 'ink'),
      ),
    ]);
    return { process: of.id, box, shapes };
  }
  return undefined;
}

/** Each touches the card, so that it cannot be taken for a neighbour's. The best comes first. */
function placesAt({ x, y, width, height }: Box, size: Size): readonly Box[] {
  const lefts = [0.5, 1, 0].map((share) => x + share * (width - size.width));
  const tops = [-1, 2].flatMap((outside) => [y - size.height - outside, y + height + outside]);
  return [
    ...tops.flatMap((top) => lefts.map((left) => ({ ...size, x: left, y: top }))),
    ...[x + width, x - size.width].map((left) => ({ ...size, x: left, y: y + (height - size.height) / 2 })),
    ...[x + width, x - size.width].flatMap((left) =>
      [y - size.height / 2, y + height - size.height / 2].map((top) => ({ ...size, x: left, y: top })),
    ),
  ];
}

/** Row by row, from the top right. */
function placesAcross({ x, y, width, height }: Box, size: Size): readonly Box[] {
  return range(y + 2, y + height, size.height + 3).flatMap((top) =>
    range(x + width - size.width - 2, x, -size.width / 2).map((left) => ({ ...size, x: left, y: top })),
  );
}
