/** Estimates a scene's space requirements from its first state, for scenes that have no stored room. */

import type { Content } from '../input/content.ts';
import type { LogsMeasures } from '../logs/measure.ts';
import type { FormOf } from '../picture.ts';
import type { TreeMeasures } from '../tree/layout.ts';
import { needsFor } from './needs-for.ts';
import { addPair, type CardNeeds, mergeNeeds, NO_NEEDS, type SpaceNeeds, withEqualCards } from './space-needs.ts';

/** How much wider than at the start a role or a row is expected to get, px. */
const GROWTH = 14;
/** The widths reserved for a value on a card and for a label on a link, px. */
const EXPECTED = { value: 70, words: 70 };
/** The expected final sizes of logs and trees, which are empty in their first state. */
const LOGS = { cellCount: 8, cellWidth: 50 } satisfies Partial<LogsMeasures>;
const TREE = { columns: 6 } satisfies Partial<TreeMeasures>;

export function startNeeds(formOf: FormOf, start: Content): SpaceNeeds {
  const needs = withEqualCards(needsFor(formOf, start));
  const { clients, workload = [] } = start.named.scenario;
  const isSpare = (id: string) => clients.indexOf(id) > 0 && !workload.some(({ client }) => client === id);
  const hasCards = start.scene.crowd === undefined;
  const cards = new Map(
    [...needs.cards].map(([id, card]) => [id, isSpare(id) ? { ...card, isRelevant: false } : grown(card, hasCards)]),
  );
  const pairs = new Map(needs.pairs);
  const servers = hasCards ? [...cards.keys()].filter((id) => !clients.includes(id)) : [];
  for (const a of servers) for (const b of [...servers, ...clients.slice(0, 1)]) addPair(pairs, a, b, EXPECTED.words);
  const measures = new Map(Object.entries<number>(start.scene.logs ? LOGS : start.scene.tree ? TREE : {}));
  return { ...mergeNeeds(needs, { ...NO_NEEDS, measures }), cards, pairs, isGuess: true };
}

/**
 * Adds the expected growth. A card's rows get extra width; a disc's rows need less, since they have space around them.
 */
function grown(card: CardNeeds, isCard: boolean): CardNeeds {
  return {
    ...card,
    isActive: true,
    isRelevant: true,
    role: card.role && card.role + GROWTH,
    rows: card.rows.map((row) => {
      const content = isCard ? Math.max(row.content + GROWTH, EXPECTED.value) : row.content;
      return { ...row, hasValue: true, content, together: Math.max(row.together + GROWTH, row.label + content) };
    }),
  };
}
