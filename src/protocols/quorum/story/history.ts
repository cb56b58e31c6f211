/** Finds what an operation should have seen, and values that a replica has stored and no longer has. */
import { eventsOfKind, type ProcessId, type Trace } from '../../../core/sim/define.ts';
import { type Entry, isNewer, newestOf } from '../algorithm/entry.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';

/** How many operations a sentence or the scene looks back. */
export const RECENT = 16;

/** The read or write with the newest entry, among those that had finished when the client began its last operation. */
export function newestBefore<Name extends 'read' | 'write'>(name: Name, who: ProcessId, key: string, trace: Trace) {
  const events = lastStep('begin', trace, ({ process }) => process === who)?.id ?? 0;
  const finished = stepsIn(name, trace, { events, latest: RECENT }).filter(({ detail }) => detail.entry?.key === key);
  const newest = newestOf(finished.map(({ detail }) => detail.entry));
  return finished.find(({ detail }) => detail.entry === newest);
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
