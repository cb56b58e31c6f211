/** A majority of servers corrects a client’s clock. */
import { majorityNeed, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { serversIn } from './corrections.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario, world }) => {
    const servers = serversIn(world);
    const rule = (count: number) =>
      `a correction needs ${servers.length > 1 ? `${count} that agree` : 'the server’s reply'}`;
    return [
      { ...majorityNeed(servers, 'time servers', rule), by: scenario.processes.filter((id) => !servers.includes(id)) },
    ];
  },
  ofClock: ({ process, at }, { trace }) => {
    const next = stepsIn('adjust', trace, { process }).find((step) => step.at > at);
    return tolerated(next && `${process} keeps asking for the time, and corrects its clock by the replies.`);
  },
};
