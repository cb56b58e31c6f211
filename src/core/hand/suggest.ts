/** The move to suggest to a newcomer: what would happen next without faults. */
import type { World } from '../sim/world.ts';
import type { Offer } from './offers.ts';

/** The oldest message that can arrive; else a client's next operation; else the timer that is due first. */
export function suggestedOffer(offers: readonly Offer[], world: World): Offer | undefined {
  const dueAt = (offer: Offer): number => {
    const [move] = offer.moves;
    if (offer.about === 'operation') return world.at;
    if (move?.kind !== 'trigger') return Infinity;
    const timers = world.processes.find(({ id }) => id === move.process)?.timers ?? [];
    return timers.filter(({ name }) => name === move.timer)[(move.nth ?? 1) - 1]?.dueAt ?? Number.MAX_SAFE_INTEGER;
  };
  return (
    offers.find(({ moves }) => moves[0]?.kind === 'deliver') ??
    offers.filter((offer) => dueAt(offer) < Infinity).sort((a, b) => dueAt(a) - dueAt(b))[0]
  );
}
