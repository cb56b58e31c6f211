/** Which keys move, and which writes are lost. */
import { type ProcessId, statesIn, type Trace, type World } from '../../../core/sim/define.ts';
import type { Controller } from '../algorithm/controller.ts';
import { stepsIn } from '../algorithm/messages.ts';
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

export function busiestShare(world: World): string {
  return percentOf(Math.max(0, ...statesIn(server, world).map(({ hashes }) => hashes.length)));
}
