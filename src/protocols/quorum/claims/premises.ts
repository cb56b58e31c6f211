/** What a setting promises: a claim is judged only where read and write quorums must overlap. */

import { type Claim, highestOf, type LiveWorld, notPromised, PersistentMap, type ProcessId } from '../../toolkit.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { quorumsOf } from '../algorithm/sizes.ts';

interface Memory<Inner> {
  readonly inner: Inner;
  /** With `singleWriter`: by key, the client that writes it. */
  readonly writers: PersistentMap<ProcessId>;
  readonly used: Used;
  readonly isVoid: boolean;
}

/** What the operations so far have used, where that is weaker than another client's setting. */
interface Used {
  readonly R?: number;
  readonly W?: number;
  readonly writeBack?: false;
}

export function whileQuorumsOverlap<Inner>(
  claim: Omit<Claim<Inner>, 'afterStep' | 'inapplicable' | 'judgeInitial'>,
  { needsWriteBack = false } = {},
): Claim<Memory<Inner>> {
  const excuse = (world: LiveWorld, used: Used) =>
    whyNoOverlap(world, used) ?? (needsWriteBack ? whyNoWriteBack(world, used) : undefined);
  return {
    ...claim,
    on: [...new Set([...claim.on, 'invoke'])],
    start: { inner: claim.start, writers: PersistentMap.empty(), used: {}, isVoid: false },
    observe(memory, world, event) {
      if (memory.isVoid) return [memory, undefined];
      let { writers, used } = memory;
      if (event.kind === 'invoke') {
        const { client, op, key } = world.asked(event.operation);
        if (op === 'write' && world.option('singleWriter') && writers.get(key) === undefined)
          writers = writers.set(key, client);
        used = withUseBy(client, op, { used, needsWriteBack }, world);
        const writer = op === 'write' ? (writers.get(key) ?? client) : client;
        const reason =
          writer === client ? excuse(world, used) : `${writer} and ${client} both write ${key}, but singleWriter is on`;
        if (reason !== undefined) return [{ ...memory, isVoid: true }, notPromised(reason)];
        if (!claim.on.includes('invoke')) return [{ inner: memory.inner, writers, used, isVoid: false }, undefined];
      }
      const [inner, finding] = claim.observe(memory.inner, world, event);
      return [{ inner, writers, used, isVoid: false }, finding];
    },
    conclude({ inner, used, isVoid }, world) {
      if (isVoid) return undefined;
      const reason = excuse(world, used);
      return reason === undefined ? claim.conclude?.(inner, world) : notPromised(reason);
    },
  };
}

/** The W of a client that only reads does not count, unless the claim rests on its write-backs. */
function withUseBy(
  client: ProcessId,
  op: string,
  { used, needsWriteBack }: { readonly used: Used; readonly needsWriteBack: boolean },
  world: LiveWorld,
): Used {
  const lowered = (name: 'R' | 'W') => {
    const size = Number(world.option(name, client));
    return size < (used[name] ?? highestOf(world, name)) && { [name]: size };
  };
  const isRead = op === 'read';
  const writesBack = world.option('writeBack', client);
  return {
    ...used,
    ...((isRead || !world.option('singleWriter')) && lowered('R')),
    ...((!isRead || (needsWriteBack && writesBack === true)) && lowered('W')),
    ...(isRead && !writesBack && world.optionValues('writeBack').includes(true) && { writeBack: false }),
  };
}

function whyNoWriteBack(world: LiveWorld, used: Used): string | undefined {
  return (used.writeBack ?? world.optionValues('writeBack').includes(true))
    ? undefined
    : 'without write-back, a read can return an older value than the read before';
}

function whyNoOverlap(world: LiveWorld, used: Used): string | undefined {
  const replicas = replicasOf(world.processes);
  const size = (name: 'R' | 'W') => Math.min(used[name] ?? highestOf(world, name), replicas.length);
  const sum = size('R') + size('W');
  if (sum <= replicas.length) {
    // A changed rule can earn the promise with larger quorums. With smaller ones it breaks it.
    const users = world.clients.length > 0 ? world.clients : replicas;
    const sizes = { replicas, readQuorum: size('R'), writeQuorum: size('W') };
    const quorums = [...new Set(users.map(world.rulesOf))].map((rules) => quorumsOf({ ...sizes, rules }));
    const least = (quorum: 'readQuorum' | 'writeQuorum') => Math.min(...quorums.map((one) => one[quorum]));
    if (least('readQuorum') + least('writeQuorum') <= replicas.length)
      return `R + W = ${sum} is not more than N = ${replicas.length}, so a read can miss a write`;
  }
  return world.option('sloppy') && world.processes.some(isStandIn)
    ? 'sloppy quorums need not overlap, so a read can miss a write'
    : undefined;
}
