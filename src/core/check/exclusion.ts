/**
 * Finds reads that no order explains, regardless of timing: a value that cannot have been produced, or two that exclude
 * each other, such as `ab` and `ba` when each letter was appended once.
 */

import { atOnce } from '../base/at-once.ts';
import { partitionPoint } from '../base/count-while.ts';
import { clustersOf } from './clusters.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { onlyObserves } from './register.ts';
import { partition } from './to-check.ts';

export interface Exclusion {
  readonly read: CheckedOperation;
  /**
   * The latest earlier read that it conflicts with. undefined if it conflicts with the writes, or only with several
   * reads together.
   */
  readonly other: CheckedOperation | undefined;
}

/** Maximum earlier reads tried as the partner, nearest first. */
const MAX_TRIED = 50;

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

/** Binary search for the first conflicting read. Adding reads never removes a contradiction. */
function firstOf(
  reads: readonly CheckedOperation[],
  excludes: (some: readonly CheckedOperation[]) => boolean,
): Exclusion | undefined {
  const first = partitionPoint(reads.length - 1, (index) => !excludes(reads.slice(0, index + 1)));
  const read = reads[first];
  if (read === undefined) return undefined;
  const earlier = excludes([read]) ? [] : reads.slice(Math.max(0, first - MAX_TRIED), first).reverse();
  return { read, other: earlier.find((other) => excludes([other, read])) };
}
