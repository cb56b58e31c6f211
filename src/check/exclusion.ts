/**
 * Reads that no order explains, whatever the clocks say: a value that nothing can have made, or two values that exclude
 * each other, as `ab` and `ba` where each was appended once.
 */
import { atOnce } from '../base/at-once.ts';
import { clustersOf } from './clusters.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { onlyObserves } from './register.ts';
import { partition } from './to-check.ts';

export interface Exclusion {
  readonly read: CheckedOperation;
  /** The last read before it that it excludes; undefined: it contradicts what was written, or several together. */
  readonly other: CheckedOperation | undefined;
}

/** Reads that are tried as the other one, nearest first. */
const MOST_TRIED = 50;

export function exclusionOf(operations: readonly CheckedOperation[]): Exclusion | undefined {
  for (const part of partition(operations).values()) {
    const changes = part.filter(
      (operation) => operation.op !== 'read' && !(isKnown(operation) && onlyObserves(operation, operation.result)),
    );
    const reads = part.filter(({ op }) => op === 'read').sort((a, b) => a.return - b.return || a.index - b.index);
    const excludes = (some: readonly CheckedOperation[]) =>
      atOnce(clustersOf([...changes, ...some]))?.kind === 'contradiction';
    if (excludes(reads) && !excludes([])) return firstOf(reads, excludes);
  }
  return undefined;
}

/** Halves the reads: with more of them a contradiction never goes away. */
function firstOf(
  reads: readonly CheckedOperation[],
  excludes: (some: readonly CheckedOperation[]) => boolean,
): Exclusion | undefined {
  let low = 0;
  let high = reads.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (excludes(reads.slice(0, middle + 1))) high = middle;
    else low = middle + 1;
  }
  const read = reads[low];
  if (read === undefined) return undefined;
  const earlier = excludes([read]) ? [] : reads.slice(Math.max(0, low - MOST_TRIED), low).reverse();
  return { read, other: earlier.find((other) => excludes([other, read])) };
}
