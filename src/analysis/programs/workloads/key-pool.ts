/** The keys of transactions and Kafka logs, drawn as Elle draws them. */
import { keptIn } from '../../../core/base/memoize.ts';
import type { Random, WorkloadSettings } from './workload.ts';

export interface KeyPool {
  /** Each active key is twice as likely as the one before it. */
  key(): number;
  /** A key and its next value, counted from 1. A key that has had all its writes is replaced by a new one. */
  write(): readonly [key: number, value: number];
}

export function keyPool({ keyCount, maxWritesPerKey }: WorkloadSettings, random: Random): KeyPool {
  const size = keyCount ?? 10;
  const slots = new Map<number, { key: number; writes: number }>();
  let nextKey = size;
  const drawSlot = (): { key: number; writes: number } => {
    let index = size - 1;
    while (random() < 0.5) index = (index + size - 1) % size;
    return keptIn(slots, index, () => ({ key: index, writes: 0 }));
  };
  return {
    key: () => drawSlot().key,
    write() {
      const slot = drawSlot();
      if (slot.writes >= (maxWritesPerKey ?? 16)) Object.assign(slot, { key: nextKey++, writes: 0 });
      slot.writes += 1;
      return [slot.key, slot.writes];
    },
  };
}
