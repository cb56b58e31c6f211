/** A client needs its quorums. Stand-ins make the count uncertain. */
import { statesIn, type Tolerance } from '../../../core/sim/define.ts';
import { client } from '../algorithm/client.ts';

export const tolerance: Tolerance = {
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
