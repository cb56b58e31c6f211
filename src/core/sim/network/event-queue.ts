/** Messages in flight, as a binary heap ordered by time and then by send order. */
import type { MessageInFlight } from './message.ts';

export class EventQueue {
  private readonly heap: MessageInFlight[];

  constructor(messages: readonly MessageInFlight[] = []) {
    this.heap = messages.slice();
  }

  get length(): number {
    return this.heap.length;
  }

  get first(): MessageInFlight | undefined {
    return this.heap[0];
  }

  /** A copy in heap order: `new EventQueue(copy)` is equal to this one. */
  copy(): MessageInFlight[] {
    return this.heap.slice();
  }

  push(message: MessageInFlight): void {
    const { heap } = this;
    let slot = heap.length;
    heap.push(message);
    while (slot > 0) {
      const parent = (slot - 1) >> 1;
      const above = heap[parent] as MessageInFlight;
      if (!sooner(message, above)) break;
      heap[slot] = above;
      slot = parent;
    }
    heap[slot] = message;
  }

  pop(): MessageInFlight | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (heap.length > 0 && last !== undefined) this.sink(last);
    return first;
  }

  /** Removes and returns the matching messages, earliest first. */
  remove(matches: (message: MessageInFlight) => boolean): MessageInFlight[] {
    const taken = this.heap.filter(matches).sort((a, b) => (sooner(a, b) ? -1 : 1));
    if (taken.length === 0) return taken;
    const kept = this.heap.filter((message) => !matches(message));
    this.heap.length = 0;
    for (const message of kept) this.push(message);
    return taken;
  }

  private sink(message: MessageInFlight): void {
    const { heap } = this;
    let slot = 0;
    for (;;) {
      let child = 2 * slot + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && sooner(heap[child + 1] as MessageInFlight, heap[child] as MessageInFlight))
        child += 1;
      const below = heap[child] as MessageInFlight;
      if (!sooner(below, message)) break;
      heap[slot] = below;
      slot = child;
    }
    heap[slot] = message;
  }
}

function sooner(a: MessageInFlight, b: MessageInFlight): boolean {
  return a.at < b.at || (a.at === b.at && a.sequence < b.sequence);
}
