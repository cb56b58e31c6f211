/** Adds tags, and the tints of a partition's sides, to a finished picture of any form, so that they move nothing. */

import { cross, range } from 'd3';
import {
  type Box,
  centreOf,
  cutTo,
  distanceToBox,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { labelled, linesBelow, rect, type Shape } from '../../shapes.ts';
import { balanced, FONTS, type Font, textFloor, widestOf } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import { withEmphasis } from '../elements/emphasis.ts';
import { isClear, isFree, type Occupied, placesAcross, placesOn } from '../elements/labels.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';
import type { Tag } from './tag.ts';
import { sideHue, tagsOf } from './tags.ts';
import { occupiedIn } from './with-reason.ts';

/** How far the tint of a side reaches beyond a process. */
const TINT = 7;
/** The widths at which a tag breaks its lines, in ems. */
const WIDTHS = [16, 9];
const LINE = 1.3;

interface DrawnTag {
  readonly box: Box;
  readonly shapes: readonly Shape[];
  readonly isApart: boolean;
}

export function withTags(picture: Picture, input: SceneInput, size: Size): Picture {
  const tags = tagsOf(picture, input);
  if (tags.length === 0) return picture;
  const { cards, sides = [], ground, labels, scale, frame } = picture;
  const least = textFloor(size) / scale;
  const occupied = occupiedIn(picture, ground, input.world.at);
  const tints = sides.flatMap((ids, side) =>
    cards
      .filter(
        ({ content, presence = 'full' }) => ids.includes(content.id) && (presence === 'full' || !input.standsAlone),
      )
      .map(({ box, radius }) =>
        rect(cutTo(frame, padded(box, TINT)), radius + TINT, { fill: sideHue(input.content, side), opacity: 0.3 }),
      ),
  );
  const drawn = tags.flatMap((tag) => {
    const card = cards.find(({ content, shapes }) => content.id === tag.of?.id && shapes.length > 0);
    const usual = (tag.emphasis === 'strong' && tag.hue !== 'epoch-0' ? [1.1, 0.9] : [0.9]).map((share) =>
      Math.max(least, share * FONTS.strong.size),
    );
    const fonts = [...new Set([...usual, least])].map((em) => ({ ...FONTS.strong, size: em }));
    const one = drawTag(tag, card?.box, fonts, occupied);
    return one ? { ...one, process: tag.of?.id } : [];
  });
  return {
    ...picture,
    ground: [...tints, ...ground],
    labels: [...labels, ...drawn.flatMap(({ shapes }) => shapes)],
    tags: drawn.flatMap(({ process, ...tag }) => (process === undefined ? [] : { process, ...tag })),
  };
}

/** `card` is undefined if the picture does not draw the process. */
function drawTag(tag: Tag, card: Box | undefined, fonts: readonly Font[], occupied: Occupied): DrawnTag | undefined {
  const { of, along = [], wordings, isOptional } = tag;
  const anywhere = (size: Size) =>
    placesAcross(occupied.frame, size).find((one) => isFree(padded(one, 1.5), occupied, 5));
  const overLines = (size: Size) => placesAcross(occupied.frame, size).find((one) => isClear(one, occupied));
  const onLinks = (size: Size) =>
    along.flatMap((track) => placesOn(track, size)).find((one) => isFree(one, { ...occupied, arrows: [] }));
  const own = card ? (size: Size) => placeAtCard(card, size, occupied) : onLinks;
  const apart = of ? [{ words: `${of.name}, ${wordings[0]?.words}`, bars: 0 }] : wordings;
  const attempts = [
    ...wordings.map((one) => ({ ...one, place: own })),
    ...(isOptional ? [] : [anywhere, overLines]).flatMap((place) => apart.map((one) => ({ ...one, place }))),
  ];
  for (const [{ words, bars = 0, place }, [font, width]] of cross(attempts, cross(fonts, WIDTHS))) {
    const lines = balanced(words, font, (place === own ? width : 2 * width) * font.size);
    const longest = widestOf(lines, font);
    const box = place({ width: longest + ((bars + 2.8) * font.size) / 3, height: LINE * font.size * lines.length });
    if (box === undefined) continue;
    occupied.labels.push(box);
    return { box, shapes: labelled(words, shapesOfTag(tag, box, { lines, bars, font })), isApart: place !== own };
  }
  return undefined;
}

function shapesOfTag(
  { hue, emphasis = 'plain' }: Tag,
  box: Box,
  { lines, bars, font }: { readonly lines: readonly string[]; readonly bars: number; readonly font: Font },
): readonly Shape[] {
  const pitch = font.size / 3;
  const bar = { y: centreOf(box).y - 1.2 * pitch, width: 0.6 * pitch, height: 2.4 * pitch };
  const isStrong = emphasis === 'strong';
  const shapes = [
    rect(box, 4, { fill: isStrong ? hue : soft(hue), stroke: hue, strokeWidth: 1 }),
    ...range(bars).map((index) => rect({ ...bar, x: box.x + (index + 1) * pitch }, 0, { fill: hue })),
    ...linesBelow(
      lines,
      { x: box.x + (bars + 1.4) * pitch, y: box.y },
      LINE * font.size,
      font,
      isStrong ? 'surface' : 'ink',
    ),
  ];
  return withEmphasis(shapes, emphasis);
}

/** Nearer to its card than to any other, and if possible on no arrow. */
function placeAtCard(card: Box, size: Size, occupied: Occupied): Box | undefined {
  const others = { ...occupied, cards: occupied.cards.filter((box) => box !== card) };
  const isOwn = (at: Point) => others.cards.every((box) => distanceToBox(at, box) >= distanceToBox(at, card));
  const clear = placesAt(card, size).filter(
    (one) =>
      isClear(one, others) &&
      isOwn(centreOf(one)) &&
      !others.swept.some((box) => !overlaps(box, card) && overlaps(box, one)),
  );
  return clear.find((one) => !occupied.arrows.some((points) => passesThrough(points, padded(one, -2)))) ?? clear[0];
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
