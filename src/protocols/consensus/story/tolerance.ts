/** One proposer and a majority of acceptors are enough. */
import { majorityNeed, type Tolerance } from '../../../core/sim/define.ts';
import { those } from '../algorithm/cast.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario: { processes, clients } }) => [
    {
      ...majorityNeed(those('acceptor', processes), 'acceptors', (count) => `a ballot needs ${count}, a majority`),
      by: those('proposer', processes),
    },
    {
      among: those('proposer', processes),
      count: 1,
      by: clients,
      noun: 'proposers',
      rule: 'a request needs one proposer',
    },
  ],
};
