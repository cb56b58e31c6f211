/** Finds operations that miss one that had finished before they began. */

import { type EventId, type LiveWorld, PersistentMap, type ProcessId, type TraceEvent } from '../../toolkit.ts';
import { type Entry, isNewer } from '../algorithm/entry.ts';
import { finishedAtStart } from '../algorithm/initial.ts';
import { stepOf } from '../algorithm/messages.ts';
import { ordersByTag } from '../algorithm/options.ts';

export type Kind = 'read' | 'write';

interface Finished {
  readonly entry: Entry | null;
  readonly client: ProcessId;
  /** Absent for a write from before the run. */
  readonly event?: EventId;
  /** With an `Order`: how many writes had finished when the write of its entry began. */
  readonly after?: number;
}

/** The order of writes in real time. */
interface Order {
  readonly finished: number;
  /** `finished` when a client's operation began, by client, and when a write first began, by entry. */
  readonly began: PersistentMap<number>;
  /** By entry, its place among the finished writes, from 1. */
  readonly places: PersistentMap<number | null>;
}

export interface Floors {
  /** By key, the finished operation with the newest entry. */
  readonly newest: PersistentMap<Finished>;
  /** By client, what `newest` held for the key when its operation began. */
  readonly atBegin: PersistentMap<Finished | null>;
  /** Only where tags do not say which write is newer. */
  readonly order?: Order;
}

type Miss = { readonly kind: Kind; readonly earlier: Finished; readonly later: Finished };
type Found = readonly [Floors, Miss | undefined];

const NO_ORDER: Order = { finished: 0, began: PersistentMap.empty(), places: PersistentMap.empty() };
export const NO_FLOORS: Floors = { newest: PersistentMap.empty(), atBegin: PersistentMap.empty() };
export const OPERATION_STEPS = ['begin', 'version', 'read', 'write'];

/** Finds an operation that ends with an older entry than one of the kind `after`, which finished before it began. */
export function findMiss(after: Kind, known: Floors, world: LiveWorld, event: TraceEvent): Found {
  const floors = after === 'write' ? withStart(known, world, event) : known;
  const isByTag = [...world.processes, ...world.clients].map(world.rulesOf).every(ordersByTag);
  return isByTag ? missByTag(after, floors, event) : missByTime(after, floors, world, event);
}

export function eventsOf({ earlier, later }: Miss): readonly EventId[] {
  return [earlier, later].flatMap(({ event }) => event ?? []);
}

/** At the first operation on a key, adds the write that was finished before the run. */
function withStart(floors: Floors, world: LiveWorld, event: TraceEvent): Floors {
  const step = stepOf(event);
  if (step?.name !== 'begin' || floors.newest.get(step.detail.key) !== undefined) return floors;
  const entry = finishedAtStart(step.detail.key, world);
  return entry ? { ...floors, newest: floors.newest.set(entry.key, { entry, client: entry.writer }) } : floors;
}

function missByTag(after: Kind, floors: Floors, event: TraceEvent): Found {
  const step = stepOf(event);
  const { newest, atBegin } = floors;
  if (step?.name === 'begin')
    return [{ newest, atBegin: atBegin.set(step.process, newest.get(step.detail.key) ?? null) }, undefined];
  if (step?.name !== 'read' && step?.name !== 'write') return [floors, undefined];
  const { entry } = step.detail;
  const [earlier, later] = [atBegin.get(step.process), { entry, client: step.process, event: step.id }];
  const raises = step.name === after && entry !== null && isNewer(entry, newest.get(entry.key)?.entry);
  const isMiss = earlier != null && (isNewer(earlier.entry, entry) || earlier.entry?.key !== entry?.key);
  return [
    { newest: raises ? newest.set(entry.key, later) : newest, atBegin: atBegin.set(step.process, null) },
    isMiss ? { kind: step.name, earlier, later } : undefined,
  ];
}

/** A read misses a write if it returns nothing, or an entry whose write had finished before that write began. */
function missByTime(after: Kind, floors: Floors, world: LiveWorld, event: TraceEvent): Found {
  const step = stepOf(event);
  const { newest, atBegin, order = NO_ORDER } = floors;
  if (step?.name === 'begin') {
    const began = order.began.set(step.process, order.finished);
    return [{ ...missByTag('write', floors, event)[0], order: { ...order, began } }, undefined];
  }
  if (step?.name !== 'version' && step?.name !== 'read' && step?.name !== 'write') return [floors, undefined];
  const { entry } = step.detail;
  const name = JSON.stringify([entry?.key, entry?.value, entry?.version, entry?.writer]);
  const began = order.began.get(step.name === 'read' ? name : step.process);
  const later = { entry, client: step.process, event: step.id, after: began ?? 0 };
  const raises =
    step.name === after && entry !== null && began !== undefined && began >= (newest.get(entry.key)?.after ?? 0);
  const next = { newest: raises ? newest.set(entry.key, later) : newest, atBegin, order };
  if (step.name === 'read') {
    const earlier = atBegin.get(step.process);
    if (earlier == null) return [next, undefined];
    const place = entry?.key === step.detail.key ? order.places.get(name) : 0;
    const isMiss =
      place === undefined ? isOldAtStart(entry, earlier, world) : (place ?? Infinity) <= (earlier.after ?? 0);
    return [next, isMiss ? { kind: 'read', earlier, later } : undefined];
  }
  if (step.name === 'version') {
    // The same entry may be written again.
    const first = order.began.get(name) ?? later.after;
    return [
      { ...next, order: { ...order, began: order.began.set(name, first), places: order.places.set(name, null) } },
      undefined,
    ];
  }
  const finished = order.finished + 1;
  return [{ ...next, order: { ...order, finished, places: order.places.set(name, finished) } }, undefined];
}

/** Whether an initial entry was written before `earlier`. The versions of the start are in the order of their writes. */
function isOldAtStart(entry: Entry | null, earlier: Finished, world: LiveWorld): boolean {
  return earlier.event === undefined
    ? isNewer(earlier.entry, entry)
    : !isNewer(entry, entry && finishedAtStart(entry.key, world));
}
