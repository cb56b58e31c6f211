/** Which keys move, and which writes are lost. */
import { type ProcessId, statesIn, type Trace, type World } from '../../toolkit.ts';
import type { Controller } from '../algorithm/controller.ts';
import { changeText, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { hashOf, ownerAmong, percentOf } from '../algorithm/placement.ts';
import { entriesOf, ownerIn, server, serves } from '../algorithm/server.ts';

export interface Key {
  readonly key: string;
  /** The latest change gives it another owner. */
  readonly moves: boolean;
}

/** All keys that any server holds. */
export function keysOf(world: World, { placement, change }: Controller): readonly Key[] {
  const [before, after] = [ownerAmong(placement, change.before), ownerAmong(placement, change.after)];
  const held = new Set(statesIn(server, world).flatMap((one) => entriesOf(one).map(({ key }) => key)));
  return [...held].sort().map((key) => ({ key, moves: before(hashOf(key)) !== after(hashOf(key)) }));
}

/** The last writes of keys whose server has another value. */
export function lostWrites(
  world: World,
  trace: Trace,
): readonly { readonly write: string; readonly owner: ProcessId }[] {
  const servers = statesIn(server, world);
  return [...new Map(stepsIn('write', trace).map(({ detail }) => [detail.key, detail.value]))].flatMap(
    ([key, value]) => {
      const owners = servers.filter((one) => serves(one, key));
      // A server that is handing the key over may lack a write at the new owner.
      const owner = owners.find((one) => ownerIn(one, key) === one.id);
      return owner && owner.entries.get(key)?.value !== value ? [{ write: `${key}=${value}`, owner: owner.id }] : [];
    },
  );
}

export function movedKeys(trace: Trace): number {
  return stepsIn('take', trace).reduce((sum, { detail }) => sum + detail.count, 0);
}

export interface Moved {
  /** Such as "add S4". */
  readonly change: string;
  readonly keys: number;
  /** Keys that went from one server to another although both stay members. */
  readonly needless: number;
}

/** What each change of servers has moved so far. */
export function movedByChange(trace: Trace): readonly Moved[] {
  const takes = stepsIn('take', trace);
  const keysIn = (some: typeof takes) => some.reduce((sum, { detail }) => sum + detail.count, 0);
  const byEpoch = new Map<number | undefined, typeof takes>();
  for (const take of takes) {
    const epoch = payloadAt('Keys', trace, trace.cause(take.id))?.change.epoch;
    byEpoch.set(epoch, [...(byEpoch.get(epoch) ?? []), take]);
  }
  return stepsIn('change', trace).map(({ detail: change }) => {
    const own = byEpoch.get(change.epoch) ?? [];
    const needless = own.filter(
      ({ process, detail }) => change.before.includes(process) && change.after.includes(detail.from),
    );
    return { change: changeText(change), keys: keysIn(own), needless: keysIn(needless) };
  });
}

export function needlessMoves(trace: Trace): number {
  return movedByChange(trace).reduce((sum, { needless }) => sum + needless, 0);
}

export function busiestShare(world: World): string {
  return percentOf(Math.max(0, ...statesIn(server, world).map(({ hashes }) => hashes.length)));
}
