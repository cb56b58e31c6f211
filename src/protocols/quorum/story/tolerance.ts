/** A client needs its quorums. Stand-ins make the count uncertain. */
import { own } from '../../../core/base/own.ts';
import { statesIn, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { client } from '../algorithm/client.ts';

const HANDOFF = 'A stand-in keeps a write, and sends it again until the replica acknowledges it.';
const ANTI_ENTROPY = 'Replicas compare their Merkle trees again and again, so no single exchange is needed.';
/** By message type: why it may be lost. */
const SPARE: Readonly<Record<string, string>> = {
  Handoff: HANDOFF,
  HandoffAck: HANDOFF,
  Hashes: ANTI_ENTROPY,
  Entries: ANTI_ENTROPY,
  Repair: 'No read waits for a read repair, which only helps a replica to catch up.',
};

export const tolerance: Tolerance = {
  ofFault(fault, { trace, hit: [send] }) {
    if (fault.kind === 'trigger' && fault.timer === 'compare')
      return tolerated('An early comparison does no harm: a replica takes only values that are newer than its own.');
    if (send === undefined) return undefined;
    const type = trace.word(send);
    if (fault.kind === 'drop') return tolerated(own(SPARE, type));
    if (fault.kind !== 'duplicate') return undefined;
    if (type === 'Write')
      return tolerated('A replica stores a version only once, and the client counts each replica once.');
    return tolerated(
      ['Read', 'Value', 'Ack'].includes(type) && 'The client counts each replica only once toward its quorum.',
    );
  },
  needs: ({ scenario, world }) => {
    const [setup, ...others] = statesIn(client, world).map((state) => state.setup);
    if (setup === undefined || setup.standIns.length > 0) return [];
    const { replicas, readQuorum, writeQuorum } = setup;
    if (others.some((one) => one.readQuorum !== readQuorum || one.writeQuorum !== writeQuorum)) return [];
    const rule =
      readQuorum === writeQuorum
        ? `a quorum needs ${readQuorum}`
        : `the quorums are R = ${readQuorum} and W = ${writeQuorum}`;
    return [
      { among: replicas, count: Math.max(readQuorum, writeQuorum), by: scenario.clients, noun: 'replicas', rule },
    ];
  },
};
