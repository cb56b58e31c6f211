/** The exam questions of Paxos. */

import { choicesOf, type ExamKind, exam, listOf } from '../../toolkit.ts';
import { acceptPromises, mayAccept, mayPromise } from '../algorithm/acceptor.ts';
import { ballotText, isBelow } from '../algorithm/ballot.ts';
import { majorityOf } from '../algorithm/cast.ts';
import { brokenInvariant } from '../algorithm/initial.ts';
import { adoptsValue, keepsReport } from '../algorithm/proposer.ts';
import { changes } from './changes.ts';
import { type AcceptorRow, BALLOTS, model, NONE, type PaxosState, startWith, wishOf } from './model.ts';
import { acceptedValues, stillChosen } from './still-chosen.ts';

const paper = exam<PaxosState>({
  form: 'paper',
  id: 'paper-acceptors',
  title: 'Fill in the acceptors',
  asks: 'What has each acceptor promised and accepted after the last step? Is a value chosen?',
  model: {
    ...model,
    show: (state) => [
      ...model.show(state),
      {
        columns: [{ title: '', takes: choicesOf([NONE, ...state.proposers.map(wishOf)]) }],
        rows: [{ name: 'Chosen value', cells: [state.chosen ?? NONE] }],
      },
    ],
  },
  steps: [7, 9],
  rules: [mayPromise, keepsReport, adoptsValue, mayAccept, acceptPromises],
  columnRules: {
    promised: 'An acceptor’s promise is the highest ballot that has reached it, in a Prepare or an Accept.',
    accepted: 'An acceptor accepts each Accept that reaches it, unless it has promised a higher ballot.',
    value:
      'An acceptor holds the value of the last ballot that it accepted. That is the reported value with the highest ballot, or else the proposer’s own.',
    '': 'A value is chosen once a majority has accepted it in one and the same ballot. Acceptances in different ballots do not add up.',
  },
  interest: ({ proposals, acceptors }) =>
    proposals.length < 3 || acceptedBallots(acceptors) < 2 ? 0 : new Set(proposals.map(({ value }) => value)).size - 1,
});

const occur = exam<PaxosState>({
  form: 'occur',
  id: 'occur-acceptors',
  title: 'Can these acceptors occur?',
  asks: 'Can each of these states occur?',
  model: {
    ...model,
    start: (random) => startWith(3, random.oneOf([3, 5])),
    note: `${BALLOTS} Messages may be lost or late, and a proposer may skip rounds. Each table is from a run of its own.`,
  },
  steps: [6, 9],
  interest: ({ acceptors }) =>
    acceptedValues(acceptors).length < 2 ? 0 : acceptors.filter(({ accepted }) => accepted).length,
  alter(state, random) {
    const changed = random.oneOf(state.acceptors);
    const accepted = random.oneOf(state.proposals);
    const promised = random.oneOf(state.ballots.filter((one) => !isBelow(one, accepted.ballot)));
    return {
      ...state,
      acceptors: state.acceptors.map((one) => (one === changed ? { ...one, promised, accepted } : one)),
    };
  },
  explain: ({ acceptors }) =>
    `Acceptors may hold different values, here ${listOf(acceptedValues(acceptors))}. A proposer hears only a majority, which can miss a value that is not chosen.`,
  violated({ acceptors }) {
    const found = brokenInvariant(acceptors, majorityOf(acceptors.length));
    return (
      found && {
        ...found,
        because: `The value ${found.because}. An acceptor whose promise is lower has had no part in that ballot.`,
      }
    );
  },
});

function acceptedBallots(acceptors: readonly AcceptorRow[]): number {
  return new Set(acceptors.flatMap(({ accepted }) => (accepted ? ballotText(accepted.ballot) : []))).size;
}

export const kinds: readonly ExamKind[] = [paper, occur, stillChosen, changes];
