import { decision, type Given, type QuestionKind } from '../../core/questions/practice.ts';
import { type Acceptor, mayAccept, mayPromise } from '../../protocols/consensus/algorithm/acceptor.ts';
import { isSame } from '../../protocols/consensus/algorithm/ballot.ts';
import type { Of } from '../../protocols/consensus/algorithm/messages.ts';
import { type Proposer, replyCounts } from '../../protocols/consensus/algorithm/proposer.ts';
import { hasEnoughAccepts, hasEnoughPromises } from '../../protocols/consensus/algorithm/quorum.ts';
import { note, proposalText, setting, three } from '../../protocols/consensus/consensus-practice.ts';

const settings = [three, three, setting('A1,A2,A3,A4,A5')];

function acceptorKnows({ promised, accepted }: Acceptor): Given {
  return { promised, accepted: proposalText(accepted) };
}

export const kinds: readonly QuestionKind[] = [
  decision<Acceptor, Of<'Prepare'>>({
    id: 'promise',
    title: 'Promising',
    settings,
    note,
    on: 'Prepare',
    rules: [mayPromise],
    asks: (acceptor) => `Does ${acceptor} promise?`,
    why: {
      yes: 'This ballot is higher than any that it has promised. What it has accepted does not matter: the promise only reports it.',
      no: 'It has promised a higher ballot, and so takes part in no lower one.',
    },
    where: ({ before, event }) => before.promised !== null && !isSame(before.promised, event.payload.ballot),
    knows: ({ before }) => acceptorKnows(before),
    carries: ({ event }) => ({ ballot: event.payload.ballot }),
  }),
  decision<Proposer, Of<'Promise'>>({
    id: 'enough-promises',
    title: 'Counting promises',
    settings,
    on: 'Promise',
    rules: [replyCounts, hasEnoughPromises],
    asks: (proposer) => `Does ${proposer} now send Accept?`,
    why: 'Any two majorities share an acceptor. So the promises of a majority report any value that a lower ballot may have chosen.',
    where: ({ before }) => before.proposal === null,
    counted: ({ promises }) => promises,
    knows: ({ before }) => ({
      ballot: before.ballot,
      'promises so far': before.promises.join(', ') || null,
      'acceptors in all': before.acceptors.length,
    }),
    carries: ({ event }) => ({ ballot: event.payload.ballot }),
    answer: ({ after }) => after.proposal !== null,
  }),
  decision<Acceptor, Of<'Accept'>>({
    id: 'accept',
    title: 'Accepting',
    settings,
    note,
    on: 'Accept',
    rules: [mayAccept],
    asks: (acceptor) => `Does ${acceptor} accept this proposal?`,
    why: {
      yes: 'It has promised no higher ballot, so it accepts, even if it has accepted another proposal before.',
      no: 'It has promised a higher ballot, and so accepts nothing lower. What it has accepted does not matter.',
    },
    where: ({ before, event }) =>
      before.promised !== null && !isSame(before.accepted?.ballot ?? null, event.payload.ballot),
    knows: ({ before }) => acceptorKnows(before),
    carries: ({ event: { payload } }) => ({ ballot: payload.ballot, value: payload.value }),
  }),
  decision<Proposer, Of<'Accepted'>>({
    id: 'chosen',
    title: 'Learning the decision',
    settings,
    on: 'Accepted',
    rules: [replyCounts, hasEnoughAccepts],
    asks: (proposer) => `Does ${proposer} now know that its proposal is chosen?`,
    why: 'A value is chosen when a majority has accepted it in one and the same ballot. Every later ballot then hears of it.',
    where: ({ before }) => before.proposal !== null,
    counted: ({ acceptances }) => acceptances,
    knows: ({ before }) => ({
      proposal: proposalText(before.proposal),
      'accepted so far by': before.acceptances.join(', ') || null,
      'acceptors in all': before.acceptors.length,
    }),
    carries: ({ event }) => ({ proposal: proposalText(event.payload) }),
    answer: ({ after }) => after.decided !== null,
  }),
];

export const releasedOrder = ['promise', 'enough-promises', 'value', 'accept', 'chosen'];
