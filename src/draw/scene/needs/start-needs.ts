/** Estimates a scene's space requirements from its first state, so that it can be drawn before the run is computed. */

import type { Content } from '../input/content.ts';
import type { FormOf } from '../picture.ts';
import { needsFor } from './needs-for.ts';
import { type CardNeeds, type SpaceNeeds, withActive, withEqualCards } from './space-needs.ts';

/** How much wider than at the start a role or a row is expected to get, px. */
const GROWTH = 14;

export function startNeeds(formOf: FormOf, start: Content): SpaceNeeds {
  const clients = start.named.scenario.workload?.map(({ client }) => client) ?? [];
  const needs = withActive(withEqualCards(needsFor(formOf, start)), clients, true);
  return { ...needs, cards: new Map([...needs.cards].map(([id, card]) => [id, grown(card)])) };
}

function grown(card: CardNeeds): CardNeeds {
  return {
    ...card,
    isActive: true,
    role: card.role && card.role + GROWTH,
    rows: card.rows.map((row) => ({ ...row, hasValue: true, together: row.together + GROWTH })),
  };
}
