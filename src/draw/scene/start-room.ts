/** Estimates a scene's space requirements from its first state, so that it can be drawn before the run is computed. */

import type { Content } from './content.ts';
import type { FormOf } from './picture.ts';
import { type CardRoom, type Room, withActive, withEqualCards } from './room.ts';
import { roomFor } from './room-for.ts';

/** How much wider than at the start a role or a row is expected to get, px. */
const GROWTH = 14;

export function startRoom(formOf: FormOf, start: Content): Room {
  const clients = start.named.scenario.workload.map(({ client }) => client);
  const room = withActive(withEqualCards(roomFor(formOf, start)), clients, true);
  return { ...room, cards: new Map([...room.cards].map(([id, card]) => [id, grown(card)])) };
}

function grown(card: CardRoom): CardRoom {
  return {
    ...card,
    isActive: true,
    role: card.role && card.role + GROWTH,
    rows: card.rows.map((row) => ({ ...row, hasValue: true, together: row.together + GROWTH })),
  };
}
