/** A false suspicion. It is a situation, not a violation: no detector can avoid it while delays are unbounded. */
import type { Situation } from '../../sim/protocol/claims.ts';

export const mistake: Situation<null> = {
  id: 'mistake',
  title: 'A process that has not crashed is suspected',
  on: ['suspect'],
  start: null,
  observe(memory, world, event) {
    if (event.kind !== 'step' || typeof event.detail.process !== 'string') return [memory, undefined];
    return [memory, world.statusOf(event.detail.process) === 'crashed' ? undefined : [event.id]];
  },
};
