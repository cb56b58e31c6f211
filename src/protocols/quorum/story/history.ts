/** Finds what an operation should have seen, and values that a replica has stored and no longer has. */
import { type EventId, eventsOfKind, type ProcessId, stateIn, type Trace, type World } from '../../toolkit.ts';
import { type Entry, hasSameTag, isNewer, newestOf } from '../algorithm/entry.ts';
import { lastStep, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';

/** How many operations a sentence or the scene looks back. */
export const RECENT = 16;

/** The read or write with the newest entry, among those that had finished when the client began its last operation. */
export function newestBefore<Name extends 'read' | 'write'>(name: Name, who: ProcessId, key: string, trace: Trace) {
  const events = lastStep('begin', trace, ({ process }) => process === who)?.id ?? 0;
  const finished = stepsIn(name, trace, { events, latest: RECENT }).filter(({ detail }) => detail.entry?.key === key);
  const newest = newestOf(finished.map(({ detail }) => detail.entry));
  return finished.find(({ detail }) => detail.entry === newest);
}

/** Another client's write of the key that was under way during the client's last operation. */
export function overlappingWrite(who: ProcessId, key: string, trace: Trace): Entry | undefined {
  const began = lastStep('begin', trace, ({ process }) => process === who)?.id ?? 0;
  const isOpen = (sent: EventId) =>
    ['write', 'give-up', 'begin'].every((name) =>
      trace.steps(name, sent, began).every((id) => trace.lane(id) !== trace.lane(sent)),
    ) && !eventsOfKind(trace, 'crash').some((id) => id > sent && id < began && trace.lane(id) === trace.lane(sent));
  return stepsIn('version', trace, { latest: RECENT }).findLast(
    ({ id, process, detail }) => process !== who && detail.entry.key === key && (id > began || isOpen(id)),
  )?.detail.entry;
}

/** The replicas to which its writer's latest write was lost, if they are still behind and no retry is on its way. */
export function missedBy(entry: Entry, trace: Trace, worldNow: () => World): readonly ProcessId[] {
  const sent = lastStep('version', trace, ({ process }) => process === entry.writer)?.id ?? trace.length;
  const lanes = new Set<number>();
  for (let id = trace.next('lost', sent); id < trace.length; id = trace.next('lost', id + 1)) {
    const lost = payloadAt('Write', trace, trace.cause(id))?.entry;
    if (lost?.key === entry.key && hasSameTag(lost, entry)) lanes.add(trace.to(id));
  }
  if (lanes.size === 0) return [];
  const world = worldNow();
  return world.processes.flatMap(({ id, status }, lane) => {
    const state = lanes.has(lane) && status !== 'paused' ? stateIn(replica, world, id) : undefined;
    if (state === undefined || !isNewer(entry, state.entries.get(entry.key))) return [];
    const stored = lastStep('store', trace, (one) => one.process === id && one.detail.entry.key === entry.key);
    const isComing = world.flights.some(({ from, to, type }) => from === entry.writer && to === id && type === 'Write');
    return isComing || (stored && !isNewer(entry, stored.detail.entry)) ? [] : [id];
  });
}

export interface LostEntry {
  readonly entry: Entry;
  /** By an older write. Otherwise a crash took it. */
  readonly isOverwritten: boolean;
}

/** `held`: the replica's entry for the key. */
export function lostEntry(
  trace: Trace,
  process: ProcessId,
  key: string,
  held: Entry | null | undefined,
): LostEntry | undefined {
  const stores = stepsIn('store', trace, { process, latest: RECENT }).filter(({ detail }) => detail.entry.key === key);
  const entry = newestOf(stores.map(({ detail }) => detail.entry));
  if (entry === null || !isNewer(entry, held)) return undefined;
  const stored = stores.findLast(({ detail }) => !isNewer(entry, detail.entry))?.id ?? 0;
  const next = stores.find(({ id }) => id > stored)?.id ?? Infinity;
  const crash =
    eventsOfKind(trace, 'crash').find((id) => id > stored && trace.lane(id) === trace.lane(stored)) ?? Infinity;
  return next === crash ? undefined : { entry, isOverwritten: next < crash };
}

/** The replica is its subject. */
export function lossText({ entry, isOverwritten }: LostEntry): string {
  return isOverwritten ? `let a late, older write replace v${entry.version}` : `lost v${entry.version} in a crash`;
}
