import type { Flight, World } from '../toolkit.ts';

/** The messages on the wire, and those that wait their turn in a server's queue. */
export function comingMessages({ flights, processes }: World): readonly Flight[] {
  return [...flights, ...processes.flatMap((one) => (one.queued === 0 ? [] : one.inbox.slice(0, one.queued)))];
}
