/** A read that misses a finished write. Some settings allow it, so it is a situation and no claim. */
import { type EventId, PersistentMap, type Situation } from '../../toolkit.ts';

interface Memory {
  /** By key: the latest start of a finished write. */
  readonly newest: PersistentMap<EventId>;
  /** By `key=value`: the end of its write, or null while that is open. */
  readonly ends: PersistentMap<EventId | null>;
  /** By client: the start of its operation, and `newest` of that key at the time. */
  readonly open: PersistentMap<{ readonly start: EventId; readonly newest: EventId }>;
}

export const staleRead: Situation<Memory> = {
  id: 'stale-read',
  title: 'A read that asks no majority returns an old value',
  on: ['invoke', 'respond'],
  start: { newest: PersistentMap.empty(), ends: PersistentMap.empty(), open: PersistentMap.empty() },
  observe(memory, world, event) {
    if (event.kind !== 'invoke' && event.kind !== 'respond') return [memory, undefined];
    if (['log', 'read-index'].includes(String(world.option('reads')))) return [memory, undefined];
    const { client, op, key, value } = world.asked(event.operation);
    const newest = memory.newest.get(key) ?? -1;
    if (event.kind === 'invoke') {
      const ends = op === 'read' ? memory.ends : memory.ends.set(`${key}=${value}`, null);
      return [{ ...memory, ends, open: memory.open.set(client, { start: event.id, newest }) }, undefined];
    }
    const { status, result = null } = world.answered(event.operation) ?? {};
    const begun = memory.open.get(client);
    if (begun === undefined || status !== 'ok') return [memory, undefined];
    if (op === 'write') {
      const ends = memory.ends.set(`${key}=${value}`, event.id);
      return [{ ...memory, ends, newest: memory.newest.set(key, Math.max(newest, begun.start)) }, undefined];
    }
    const end = result === null ? -1 : (memory.ends.get(`${key}=${result}`) ?? Infinity);
    return [memory, op === 'read' && end < begun.newest ? [begun.newest, event.id] : undefined];
  },
};
