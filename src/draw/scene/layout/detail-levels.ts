/** Fallbacks that remove detail from the cards step by step, to keep text above the minimum size. */

import { FONTS, textWidth } from '../../text.ts';
import type { CardForm } from '../card-size.ts';
import { wordsOfArrow } from '../marks/focus.ts';
import { inTwoLines } from '../marks/focus-labels.ts';
import { type CardRoom, pairKey, type Room } from '../room.ts';

export interface DetailLevel {
  readonly room: Room;
  readonly form: CardForm;
  /** A score factor, 1 if nothing is removed. */
  readonly preference: number;
}

/** Idle processes first shrink and are then hidden. After that all cards lose their notes, and then their rows. */
export function detailLevelsOf(room: Room): readonly DetailLevel[] {
  const isIdle = ({ isRelevant, isActive }: CardRoom) => !isRelevant || !isActive;
  const usual = shrunk(room, ({ isRelevant }) => !isRelevant);
  // On a ring that states a rule, the cards that stay large would give away where the keys will move.
  const hasRule = typeof room.layout !== 'string' && 'circle' in room.layout && room.layout.rule !== undefined;
  const small = hasRule || [...room.cards.values()].every(isIdle) ? usual : shrunk(usual, isIdle);
  const fewer = withoutSmall(small);
  const all: readonly DetailLevel[] = [
    { room: usual, form: 'full', preference: 1 },
    { room: small, form: 'full', preference: 0.85 },
    { room: fewer, form: 'full', preference: 0.75 },
    { room: fewer, form: 'plain', preference: room.isOfOneMoment ? 0.25 : 0.5 },
    { room: fewer, form: 'short', preference: 0.14 },
    { room: fewer, form: 'brief', preference: 0.09 },
    { room: fewer, form: 'name', preference: 0.02 },
  ];
  return all.filter((one, index) => one.room !== all[index - 1]?.room || one.form !== 'full');
}

function shrunk(room: Room, shrinks: (card: CardRoom) => boolean): Room {
  const changed = [...room.cards].filter(([, card]) => !card.isSmall && shrinks(card));
  const small = changed.map(([id, card]) => [id, { ...card, isSmall: true }] as const);
  return small.length === 0 ? room : { ...room, cards: new Map([...room.cards, ...small]) };
}

/** Removes small cards, except on a hash ring, and except non-idle ones that have messages or pointers. */
function withoutSmall(room: Room): Room {
  if (typeof room.layout !== 'string' && 'circle' in room.layout) return room;
  const talkers = [...room.pairs.values()].flatMap(({ a, b, words, hasPointer }) =>
    words > 0 || hasPointer ? [a, b] : [],
  );
  const cards = new Map(
    [...room.cards].filter(([id, { isSmall, isRelevant }]) => !isSmall || (isRelevant && talkers.includes(id))),
  );
  if (cards.size === 0 || cards.size === room.cards.size) return room;
  return { ...room, cards, pairs: new Map([...room.pairs].filter(([, { a, b }]) => cards.has(a) && cards.has(b))) };
}

/** The width that a step number adds to a label. */
const NUMBER = 20;
/** A gap that fits an arrow but no label. */
const NARROW = 20;
/** More cards have no room for wide gaps, and trying them is slow. */
const MANY_CARDS = 12;

/** Variants of `room` whose gaps fit the focus labels on one line, on two lines, or not at all. */
export function spacingsOf(room: Room): readonly Room[] {
  const arrows = room.focuses.flat().filter(({ weight }) => weight !== 'sibling');
  const spaced = (widthOf: (words: string) => number, others: number): Room => {
    const pairs = [...room.pairs].map(([key, pair]) => {
      const widths = arrows
        .filter(({ from, to }) => pairKey(from, to) === key)
        .map((one) => widthOf(wordsOfArrow(one)));
      return [key, { ...pair, words: Math.max(Math.min(pair.words, others), ...widths) }] as const;
    });
    return { ...room, pairs: new Map(pairs) };
  };
  const oneLine = (words: string) => textWidth(words, FONTS.strong) + NUMBER;
  const roomy = spaced((words) => oneLine(words) + (room.isOfOneMoment ? NARROW : 0), Infinity);
  // Without focus arrows, scoring could not detect a gap that is too narrow.
  if (arrows.length === 0) return [roomy];
  if (room.cards.size > MANY_CARDS) return [spaced(() => NARROW, NARROW)];
  return [
    roomy,
    spaced((words) => Math.max(...inTwoLines(words, FONTS.strong).map(oneLine)), 3 * NARROW),
    spaced(() => NARROW, NARROW),
  ];
}
