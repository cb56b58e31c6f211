/** What a setting promises: a claim is judged only where read and write quorums must overlap. */

import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { type Claim, type Finding, type LiveWorld, type ProcessId, undecided } from '../../../core/sim/define.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { quorumsOf } from '../algorithm/sizes.ts';

interface Memory<Inner> {
  readonly inner: Inner;
  /** With `singleWriter`: by key, the client that writes it. */
  readonly writers: PersistentMap<ProcessId>;
  readonly isVoid: boolean;
}

export function notPromised(reason: string): Finding {
  return undecided(`Nothing is promised: ${reason}.`);
}

/** `alsoNeeds` says why a further premise fails. */
export function whileQuorumsOverlap<Inner>(
  claim: Omit<Claim<Inner>, 'afterStep' | 'inapplicable' | 'judgeInitial'>,
  alsoNeeds: (world: LiveWorld) => string | undefined = () => undefined,
): Claim<Memory<Inner>> {
  const excuse = (world: LiveWorld) => whyNoOverlap(world) ?? alsoNeeds(world);
  return {
    ...claim,
    on: [...new Set([...claim.on, 'invoke'])],
    start: { inner: claim.start, writers: PersistentMap.empty(), isVoid: false },
    observe(memory, world, event) {
      if (memory.isVoid) return [memory, undefined];
      let { writers } = memory;
      if (event.kind === 'invoke') {
        const { client, op, key } = world.asked(event.operation);
        if (op === 'write' && world.option('singleWriter') && writers.get(key) === undefined)
          writers = writers.set(key, client);
        const writer = op === 'write' ? (writers.get(key) ?? client) : client;
        const reason =
          writer === client ? excuse(world) : `${writer} and ${client} both write ${key}, but singleWriter is on`;
        if (reason !== undefined) return [{ ...memory, isVoid: true }, notPromised(reason)];
        if (!claim.on.includes('invoke')) return [{ inner: memory.inner, writers, isVoid: false }, undefined];
      }
      const [inner, finding] = claim.observe(memory.inner, world, event);
      return [{ inner, writers, isVoid: false }, finding];
    },
    conclude({ inner, isVoid }, world) {
      if (isVoid) return undefined;
      const reason = excuse(world);
      return reason === undefined ? claim.conclude?.(inner, world) : notPromised(reason);
    },
  };
}

function whyNoOverlap(world: LiveWorld): string | undefined {
  const replicas = replicasOf(world.processes);
  const size = (name: string) => Math.min(Number(world.option(name)), replicas.length);
  const sum = size('R') + size('W');
  if (sum <= replicas.length) {
    // A changed rule can earn the promise with larger quorums. With smaller ones it breaks it.
    const users = world.clients.length > 0 ? world.clients : replicas;
    const sizes = { replicas, readQuorum: size('R'), writeQuorum: size('W') };
    const used = [...new Set(users.map(world.rulesOf))].map((rules) => quorumsOf({ ...sizes, rules }));
    const least = (quorum: 'readQuorum' | 'writeQuorum') => Math.min(...used.map((one) => one[quorum]));
    if (least('readQuorum') + least('writeQuorum') <= replicas.length)
      return `R + W = ${sum} is not more than N = ${replicas.length}, so a read can miss a write`;
  }
  return world.option('sloppy') && world.processes.some(isStandIn)
    ? 'sloppy quorums need not overlap, so a read can miss a write'
    : undefined;
}
