/** One rule left out at a time. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const consensusFlaws = defineFlaws([
  {
    id: 'forget-promise',
    title: 'Promises in memory only',
    rule: 'An acceptor writes a promise to stable storage before it answers, so that a crash does not undo it.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.5',
    changes: { 'keeps-promise': 'false' },
    breaks: ['promise-kept', 'chosen-for-good', 'agreement'],
  },
  {
    id: 'ignore-accepted',
    title: 'Ignore the reported value',
    rule: 'A proposer proposes the value of the highest ballot that a promise reports, and its own only if none is reported.',
    source: 'Lamport, Paxos Made Simple, 2001, P2c',
    changes: { 'adopts-value': 'false' },
    breaks: ['chosen-for-good', 'agreement'],
  },
  {
    id: 'invent-value',
    title: 'Propose a value that nobody requested',
    rule: 'A proposer that is free to choose proposes a value that a client has requested.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.1',
    breaks: ['validity'],
  },
  {
    id: 'minority-quorum',
    title: 'Decide with less than a majority',
    rule: 'A value is chosen by a majority of acceptors: any two majorities have one in common.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.2',
    changes: {
      'enough-promises': 'promises >= max(1, floor(acceptors / 2))',
      'enough-accepts': 'accepts >= max(1, floor(acceptors / 2))',
    },
    breaks: ['agreement'],
  },
  {
    id: 'no-back-off',
    title: 'No back-off after a refusal',
    rule: 'A proposer that was refused waits for a random time, so that one of two competing proposers can finish.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.4; Fischer, Lynch, Paterson 1985',
    changes: { 'backs-off': 'false' },
    breaks: ['termination'],
  },
  {
    id: 'accept-is-no-promise',
    title: 'Accept without promising',
    rule: 'An acceptor that accepts a proposal also promises its ballot, even if it saw no Prepare for it.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.2',
    changes: { 'accept-promises': 'false' },
    breaks: ['chosen-for-good', 'agreement'],
  },
]);
