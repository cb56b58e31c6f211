/** A client needs its quorums. Stand-ins make the count uncertain. */
import { reasonTable, statesIn, type Tolerance, type Trace, type World } from '../../toolkit.ts';
import { type Client, client, writesBack } from '../algorithm/client.ts';
import { tagOf } from '../algorithm/entry.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { replaces, replica } from '../algorithm/replica.ts';

export const tolerance: Tolerance = {
  despite: ['no-write-back', 'overwrite-newer', 'forget-values'],
  needs: ({ trace, world }) => {
    const clients = statesIn(client, world);
    const [setup, ...others] = clients.map((state) => state.setup);
    if (setup === undefined || setup.standIns.length > 0) return [];
    const { replicas, readQuorum, writeQuorum } = setup;
    if (others.some((one) => one.readQuorum !== readQuorum || one.writeQuorum !== writeQuorum)) return [];
    const rule =
      readQuorum === writeQuorum
        ? `a quorum needs ${readQuorum}`
        : `the quorums are R = ${readQuorum} and W = ${writeQuorum}`;
    return [...new Set([readQuorum, writeQuorum])].flatMap((count) => {
      const by = clients.filter((one) => largestQuorum(one, trace) === count).map((one) => one.setup.id);
      return by.length > 0 ? { among: replicas, count, by, noun: 'replicas', rule } : [];
    });
  },
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'drop', types: ['Handoff', 'HandoffAck'], isRepeated: true }).tolerated(
      'A stand-in keeps a write, and sends it again until the replica acknowledges it.',
    ),
    when({ on: 'drop', types: ['Hashes', 'Entries'], isRepeated: true }).tolerated(
      'Replicas compare their Merkle trees again and again, so no single exchange is needed.',
    ),
    when({ on: 'drop', types: ['Repair'] }).tolerated(
      'No read waits for a read repair, which only helps a replica to catch up.',
    ),
    when({ on: 'duplicate', types: ['Read', 'Value', 'Ack'] }).tolerated(
      'The client counts each replica only once toward its quorum.',
    ),
    { provided: ({ world }) => keepsNewer(world) },
    when({ on: 'duplicate', types: ['Write'] }).tolerated(
      'A replica stores a version only once, and the client counts each replica once.',
    ),
    when({ timer: 'compare' }).tolerated(
      'An early comparison does no harm: a replica takes only values that are newer than its own.',
    ),
  ]),
};

/** Of those that the client's operations use; 0 if it has none. */
function largestQuorum(state: Client, trace: Trace): number {
  const { id, options, readQuorum, writeQuorum } = state.setup;
  const does = (kind: string) => trace.operations.some(({ client, op }) => client === id && op === kind);
  const reads = does('read') || (does('write') && !options.singleWriter);
  const writes = does('write') || (does('read') && options.writeBack && writesBack(state, { copies: 0 }));
  return Math.max(reads ? readQuorum : 0, writes ? writeQuorum : 0);
}

function keepsNewer(world: World): boolean {
  const tag = tagOf(undefined);
  return statesIn(replica, world).every((state) => !replaces(state, { tag, myTag: tag, version: 0, myVersion: 0 }));
}
