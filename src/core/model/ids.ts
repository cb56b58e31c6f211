/** A compact, sorted list of event ids with binary search. */
import { partitionPoint } from '../base/count-while.ts';
import type { EventId } from './trace/trace-event.ts';

const PAGE_BITS = 12;
const PAGE = 1 << PAGE_BITS;

/**
 * Append-only. Full pages are shared between an edited run and its predecessor, because dragging a fault forks a run on
 * every frame.
 */
export class IdTable {
  private pages: Int32Array[] = [];
  /** The page being filled. A plain array, because allocating many typed arrays is slow (see `newChunk`). */
  private last: EventId[] = [];
  length = 0;
  push(id: EventId): void {
    this.length += 1;
    if (this.last.push(id) < PAGE) return;
    this.pages.push(new Int32Array(this.last));
    this.last = [];
  }
  get(index: number): EventId {
    return (this.pages[index >> PAGE_BITS] ?? this.last)[index % PAGE] as number; // callers stay below `length`
  }
  /** An independent copy that holds the ids below `end`. */
  below(end: EventId): IdTable {
    const copy = new IdTable();
    const length = this.countBelow(end);
    copy.length = length;
    copy.pages = this.pages.slice(0, length >> PAGE_BITS);
    for (let index = length - (length % PAGE); index < length; index += 1) copy.last.push(this.get(index));
    return copy;
  }
  /** The ids in [first, end). */
  between(first: EventId, end: EventId): EventId[] {
    const found: EventId[] = [];
    for (let index = this.countBelow(first), last = this.countBelow(end); index < last; index += 1)
      found.push(this.get(index));
    return found;
  }
  countBelow(end: EventId): number {
    return partitionPoint(this.length, (index) => this.get(index) < end);
  }
}
