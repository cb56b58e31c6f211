/** Seeded sequences. Each purpose has its own, so that removing a fault does not change the load. */
import { draw } from '../../core/sim/randomness.ts';
import type { Random } from './workloads/workload.ts';

export function randomSequence(seed: number, purpose: string): Random {
  let drawn = 0;
  return () => draw(seed, `${drawn++}/`, purpose);
}

/** undefined if there are no items. */
export function pick<Item>(items: readonly Item[], random: Random): Item | undefined {
  return items[Math.floor(random() * items.length)];
}

export function shuffled<Item>(items: readonly Item[], random: Random): readonly Item[] {
  return items
    .map((item) => ({ item, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}
