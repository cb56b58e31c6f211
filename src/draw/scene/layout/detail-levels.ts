/** Fallbacks that remove detail from the cards step by step, to keep text above the minimum size. */

import { FONTS, textWidth } from '../../text.ts';
import { inTwoLines } from '../elements/focus-labels.ts';
import { wordsOfArrow } from '../input/focus-arrows.ts';
import { type CardNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import type { CardDetail } from './card-size.ts';

export interface DetailLevel {
  readonly needs: SpaceNeeds;
  readonly detail: CardDetail;
  /** A score factor, 1 if nothing is removed. */
  readonly preference: number;
}

/** Idle processes first shrink and are then hidden. After that all cards lose their notes, and then their rows, the clients before the servers. */
export function detailLevelsOf(needs: SpaceNeeds): readonly DetailLevel[] {
  const isIdle = ({ isRelevant, isActive }: CardNeeds) => !isRelevant || !isActive;
  const usual = shrunk(needs, ({ isRelevant }) => !isRelevant);
  // On a ring that states a rule, the cards that stay large would give away where the keys will move.
  const hasRule = typeof needs.layout !== 'string' && 'circle' in needs.layout && needs.layout.rule !== undefined;
  const small = hasRule || needs.cards.values().every(isIdle) ? usual : shrunk(usual, isIdle);
  const fewer = withoutSmall(small);
  const all: readonly DetailLevel[] = [
    { needs: usual, detail: 'full', preference: 1 },
    { needs: small, detail: 'full', preference: 0.85 },
    { needs: fewer, detail: 'full', preference: 0.75 },
    { needs: fewer, detail: 'plain', preference: needs.isOfOneMoment ? 0.25 : 0.5 },
    { needs: fewer, detail: 'short', preference: 0.14 },
    { needs: fewer, detail: 'brief', preference: 0.09 },
    { needs: shrunk(fewer, ({ isClient }) => isClient), detail: 'line', preference: 0.06 },
    { needs: fewer, detail: 'name', preference: 0.02 },
  ];
  return all.filter((one, index) => one.needs !== all[index - 1]?.needs || one.detail !== all[index - 1]?.detail);
}

function shrunk(needs: SpaceNeeds, shrinks: (card: CardNeeds) => boolean): SpaceNeeds {
  const changed = [...needs.cards].filter(([, card]) => !card.isSmall && shrinks(card));
  const small = changed.map(([id, card]) => [id, { ...card, isSmall: true }] as const);
  return small.length === 0 ? needs : { ...needs, cards: new Map([...needs.cards, ...small]) };
}

/** Removes small cards, except on a hash ring, and except non-idle ones that have messages or pointers. */
function withoutSmall(needs: SpaceNeeds): SpaceNeeds {
  if (typeof needs.layout !== 'string' && 'circle' in needs.layout) return needs;
  const talkers = [...needs.pairs.values()].flatMap(({ a, b, words, hasPointer }) =>
    words > 0 || hasPointer ? [a, b] : [],
  );
  const cards = new Map(
    [...needs.cards].filter(([id, { isSmall, isRelevant }]) => !isSmall || (isRelevant && talkers.includes(id))),
  );
  if (cards.size === 0 || cards.size === needs.cards.size) return needs;
  return { ...needs, cards, pairs: new Map([...needs.pairs].filter(([, { a, b }]) => cards.has(a) && cards.has(b))) };
}

/** The width that a step number adds to a label. */
const NUMBER = 20;
/** A gap that fits an arrow but no label. */
const NARROW = 20;
/** More cards have no room for wide gaps, and trying them is slow. */
const MANY_CARDS = 12;

/** Variants of `needs` whose gaps fit the focus labels on one line, on two lines, or not at all. */
export function spacingsOf(needs: SpaceNeeds): readonly SpaceNeeds[] {
  const arrows = needs.focuses.flat().filter(({ weight }) => weight !== 'sibling');
  const spaced = (widthOf: (words: string) => number, others: number): SpaceNeeds => {
    const pairs = [...needs.pairs].map(([key, pair]) => {
      const widths = arrows
        .filter(({ from, to }) => pairKey(from, to) === key)
        .map((one) => widthOf(wordsOfArrow(one)));
      return [key, { ...pair, words: Math.max(Math.min(pair.words, others), ...widths) }] as const;
    });
    return { ...needs, pairs: new Map(pairs) };
  };
  const oneLine = (words: string) => textWidth(words, FONTS.strong) + NUMBER;
  const roomy = spaced((words) => oneLine(words) + (needs.isOfOneMoment ? NARROW : 0), Infinity);
  // Without focus arrows, scoring could not detect a gap that is too narrow.
  if (arrows.length === 0) return [roomy];
  if (needs.cards.size > MANY_CARDS) return [spaced(() => NARROW, NARROW)];
  return [
    roomy,
    spaced((words) => Math.max(...inTwoLines(words, FONTS.strong).map(oneLine)), 3 * NARROW),
    spaced(() => NARROW, NARROW),
  ];
}
