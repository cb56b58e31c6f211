/** Places lanes, events and words, and does so again with more room while a message's label has no place. */

import { least } from 'd3';
import { present } from '../../../core/base/assert.ts';
import type { Box, Size } from '../../../core/base/geometry.ts';
import type { Content } from './content.ts';
import { placeLanes } from './lanes.ts';
import { type Pace, type Placed, placeEvents } from './place-events.ts';
import { type LabelSide, type PlacedWords, placeWords } from './place-words.ts';
import type { Spacing } from './spacing.ts';

type Sizes = readonly (Size | undefined)[];

/** How far apart the lanes are in each round. To scale, the whole diagram stretches instead, so that it keeps its shape. */
const ROUNDS = [
  { spread: 1, stretch: 1 },
  { spread: 1.2, stretch: 1.15 },
  { spread: 1.3, stretch: 1.45 },
  { spread: 1.5, stretch: 2 },
];
/** With even spacing, a label without a place gets half its length before both ends of its arrow, and at least this. */
const LEAST_ROOM = 27;
/** With more missing after a second round, arrows run side by side, and no room parts them. */
const HOPELESS = 80;
/** To scale, an event that had to move on shifts only those that would come nearer than this. */
const NEAR = 10;

export interface Placement {
  /** The y of each lane. */
  readonly across: readonly number[];
  readonly remarks?: readonly Box[];
  readonly placed: Placed;
  readonly words: PlacedWords;
  readonly stretch: number;
}

export function placeAll(
  content: Content,
  sizes: { readonly dots: Sizes; readonly arrows: Sizes },
  spacing: Spacing,
): Placement {
  const { gap, step, isToScale, manners } = spacing;
  const tried: Placement[] = [];
  let room = content.dots.map(() => 0);
  for (const { spread, stretch } of ROUNDS) {
    const lanes = placeLanes(content, sizes.dots, gap * (isToScale ? stretch : spread));
    const placed = placeEvents(content, lanes, isToScale ? toScale(content, step * stretch) : even(step, room));
    const words = placeInBestManner(manners, (sides) =>
      placeWords(content, placed, { sizes: sizes.arrows, gap: lanes.gap, sides }),
    );
    tried.push({ across: content.lanes.map((_, lane) => lane * lanes.gap), placed, words, stretch });
    if (words.missing.length === 0 || (tried.length > 1 && words.missing.length > HOPELESS)) break;
    const wanted = new Map(
      words.missing.flatMap((index) => {
        const { from, to = from + 1 } = present(content.arrows[index], 'arrow');
        return [from, to].map((dot) => [dot, Math.max((sizes.arrows[index]?.width ?? 0) / 2, LEAST_ROOM)]);
      }),
    );
    room = room.map((before, dot) => before + (wanted.get(dot) ?? 0));
  }
  return present(
    least(tried, ({ words }) => words.missing.length),
    'a placement',
  );
}

function even(step: number, room: readonly number[]): Pace {
  return { room, isToScale: false, next: (last, at) => last.x + (at > last.at ? step : 0) };
}

function toScale({ span }: Content, rate: number): Pace {
  return {
    room: [],
    isToScale: true,
    next: (last, at) => Math.max((at - span.from) * rate, last.x + Math.min((at - last.at) * rate, NEAR)),
  };
}

function placeInBestManner(
  [sides = [], ...others]: Spacing['manners'],
  place: (sides: readonly LabelSide[]) => PlacedWords,
): PlacedWords {
  const words = place(sides);
  return words.missing.length === 0 || others.length === 0 ? words : placeInBestManner(others, place);
}
