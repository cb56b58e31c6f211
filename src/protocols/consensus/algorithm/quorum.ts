/** How many acceptors each phase needs. */

import { fewest, type ProcessId, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { type Part, those } from './cast.ts';

const rule = rulesOver(({ rules }: { readonly rules: RuleChanges }) => rules, {
  promises: ['number', 'the acceptors whose promise was counted'],
  accepts: ['number', 'the acceptors whose acceptance was counted'],
  acceptors: ['number', 'all acceptors'],
});

export const hasEnoughPromises = rule('enough-promises', {
  says: 'It goes on once a majority has promised.',
  source: 'Paxos Made Simple §2.2, phase 2a',
  facts: ['promises', 'acceptors'],
  is: 'promises > acceptors / 2',
});

export const hasEnoughAccepts = rule('enough-accepts', {
  says: 'The value is chosen once a majority has accepted it in one ballot.',
  source: 'Paxos Made Simple §2.3',
  facts: ['accepts', 'acceptors'],
  is: 'accepts > acceptors / 2',
});

/** The same as numbers, for cards and sentences. */
export interface Quorums {
  readonly promises: number;
  readonly accepts: number;
}

export function quorumsOf(rules: RuleChanges, acceptors: number): Quorums {
  return {
    promises: fewest(acceptors, (promises) => hasEnoughPromises({ rules }, { promises, acceptors })),
    accepts: fewest(acceptors, (accepts) => hasEnoughAccepts({ rules }, { accepts, acceptors })),
  };
}

/** The smallest quorums that any process asks for. They differ only if a rule is changed for one process. */
export function leastQuorums(processes: readonly ProcessId[], rulesOf: (process: ProcessId) => RuleChanges): Quorums {
  const { length } = those('acceptor', processes);
  const asked = (part: Part) =>
    [...new Set(those(part, processes).map(rulesOf))].map((rules) => quorumsOf(rules, length));
  const ofProposers = asked('proposer');
  return {
    promises: Math.min(...ofProposers.map(({ promises }) => promises)),
    accepts: Math.min(...[...ofProposers, ...asked('learner')].map(({ accepts }) => accepts)),
  };
}
