import { decision, fieldOf, type PracticeSetting, type QuestionKind } from '../toolkit.ts';
import { ballotText } from './algorithm/ballot.ts';
import type { Of, Proposal } from './algorithm/messages.ts';
import { adoptsValue, keepsReport, type Proposer } from './algorithm/proposer.ts';

/** Proposers compete over a lossy network. */
export function setting(acceptors: string, initial = ''): PracticeSetting {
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

export const three = setting('A1,A2,A3');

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

export const note =
  'A ballot is written round.proposer. Rounds are compared first, and then the numbers of the proposers.';

export function proposalText(proposal: Proposal | null): string | null {
  return proposal && `${proposal.value} in ${ballotText(proposal.ballot)}`;
}

/** Equal values would give the right answer for a wrong reason. */
function areDifferent(own: string | null, ...reports: readonly (Proposal | null)[]): boolean {
  const values = [own, ...reports.flatMap((report) => report?.value ?? [])];
  return new Set(values).size === values.length;
}

export const kinds: readonly QuestionKind[] = [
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
];
