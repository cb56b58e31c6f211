/** Partitions on a time axis, where two cannot be drawn over each other. */

import type { Fault } from '../../../core/model/scenario.ts';
import { type Partition, partitionsAt, placesAll, sidesOf } from './partitions.ts';

/** Replaces overlapping partitions by one after the other, wherever sides can say who reaches whom. */
export function withoutOverlaps(faults: readonly Fault[]): readonly Fault[] {
  const ends = faults.flatMap((one) => (one.kind === 'partition' ? [one.at, one.until ?? Infinity] : []));
  const times = [...new Set(ends)].sort((a, b) => a - b);
  if (times.every((at) => partitionsAt(faults, at).length < 2)) return faults;
  const spans = times.slice(1).flatMap((until, index) => {
    const at = times[index] ?? 0;
    const active = partitionsAt(faults, at).map(({ groups }) => groups);
    const sides = sidesOf(partitionsAt(faults, at));
    const isExact = active.length > 1 && placesAll(sides, partitionsAt(faults, at));
    return (isExact ? [sides] : active).map((groups): Partition => ({ kind: 'partition', groups, at, until }));
  });
  return [...spans, ...faults.filter(({ kind }) => kind !== 'partition')];
}
