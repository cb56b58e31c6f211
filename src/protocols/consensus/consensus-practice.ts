import { decision, fieldOf, type Given, type QuestionKind, type Setting } from '../../core/questions/practice.ts';
import { type Acceptor, mayAccept, mayPromise } from './algorithm/acceptor.ts';
import { ballotText, isSame } from './algorithm/ballot.ts';
import type { Of, Proposal } from './algorithm/messages.ts';
import { adoptsValue, keepsReport, type Proposer, replyCounts } from './algorithm/proposer.ts';
import { hasEnoughAccepts, hasEnoughPromises } from './algorithm/quorum.ts';

/** Proposers compete over a lossy network. */
function setting(acceptors: string, initial = ''): Setting {
  return {
    text: `consensus processes=P1,P2,P3,${acceptors} clients=3 duration=600ms
      network delay=5..50ms loss=20% duplicate=15%
      set timeout=100ms backoff=10..60ms
      ${initial}
      @0s C1 write x=red
      @0s C2 write x=blue
      @0s C3 write x=green`,
  };
}

const three = setting('A1,A2,A3');
const settings = [three, three, setting('A1,A2,A3,A4,A5')];

/** Two acceptors with different proposals are too rare in a random run. The third is down, so that both answer. */
const divided = [
  ['1.P1', 'red', '1.P2', 'blue'],
  ['2.P2', 'blue', '4.P1', 'red'],
  ['1.P3', 'green', '2.P2', 'blue'],
  ['3.P1', 'red', '3.P3', 'green'],
  ['2.P3', 'green', '5.P1', 'red'],
  ['1.P2', 'blue', '3.P3', 'green'],
].map(([lower, older, higher, newer]) =>
  setting(
    'A1,A2,A3',
    `@0s crash A1
    initial A1 promised=${higher}
    initial A2 accepted=${newer} acceptedBallot=${higher}
    initial A3 accepted=${older} acceptedBallot=${lower}`,
  ),
);

const note = 'A ballot is written round.proposer. Rounds are compared first, and then the numbers of the proposers.';

function proposalText(proposal: Proposal | null): string | null {
  return proposal && `${proposal.value} in ${ballotText(proposal.ballot)}`;
}

/** Equal values would give the right answer for a wrong reason. */
function areDifferent(own: string | null, ...reports: readonly (Proposal | null)[]): boolean {
  const values = [own, ...reports.flatMap((report) => report?.value ?? [])];
  return new Set(values).size === values.length;
}

function acceptorKnows({ promised, accepted }: Acceptor): Given {
  return { promised, accepted: proposalText(accepted) };
}

export const kinds: readonly QuestionKind[] = [
  decision<Acceptor, Of<'Prepare'>>({
    id: 'promise',
    isRetired: true,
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
    isRetired: true,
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
  decision<Proposer, Of<'Promise'>>({
    id: 'value',
    title: 'Choosing the value',
    settings: [three, three, three, ...divided],
    note,
    on: 'Promise',
    rules: [keepsReport, adoptsValue],
    asks: (proposer) => `${proposer} now has promises from a majority. Which value does it send in Accept?`,
    why: 'A reported value may have been chosen already. If one was, it is the one with the highest ballot. Only if none is reported is the proposer free.',
    takes: { red: 'red', blue: 'blue', green: 'green' },
    where: ({ before, event }) => areDifferent(before.requested, before.highestAccepted, event.payload.accepted),
    knows: ({ before }) => ({
      ballot: before.ballot,
      'its client wants': before.requested,
      [`${before.promises.join()} promised, and had accepted`]: proposalText(before.highestAccepted),
    }),
    carries: ({ event: { payload } }) => ({ ballot: payload.ballot, 'had accepted': proposalText(payload.accepted) }),
    answer: ({ events }) => fieldOf(events, 'Accept', 'value'),
  }),
  decision<Acceptor, Of<'Accept'>>({
    id: 'accept',
    isRetired: true,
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
    isRetired: true,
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
