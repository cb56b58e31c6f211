/** Which values can still be chosen? Those that some majority of acceptors reports as its highest. */

import { exam, listOf, type Possibility, present } from '../../toolkit.ts';
import { ballotText, compareBallots, isBelow, isSame } from '../algorithm/ballot.ts';
import { majorityOf } from '../algorithm/cast.ts';
import { proposer } from '../algorithm/proposer.ts';
import { type AcceptorRow, model, type PaxosState, startWith, wishOf } from './model.ts';

export const stillChosen = exam<PaxosState>({
  form: 'possible',
  id: 'possible-values',
  title: 'Which values can still be chosen?',
  asks: 'Now one acceptor crashes for good. Which values can still be chosen?',
  model: {
    ...model,
    start: () => startWith(3, 5),
    note: `${model.note} From now on, any proposer may start new ballots, and any message may be lost.`,
    actions: (run, taken) => [
      ...model.actions(run, taken),
      {
        id: 'lose',
        by: '',
        weight: 0,
        play() {
          run.loseAll({ type: ['Prepare', 'Accept'] });
          return 'All messages under way are lost, and these ballots are given up.';
        },
      },
    ],
  },
  steps: [6, 8],
  shows: 'steps',
  closing: 'lose',
  interest: ({ acceptors, chosen }) =>
    Number(
      chosen === undefined &&
        acceptedValues(acceptors).length > 1 &&
        acceptors.filter(({ accepted }) => accepted).length > 2,
    ),
  possibilities({ acceptors, proposers, ballots }) {
    // The number of ballots differs from run to run, and so do the acceptors that fail.
    const failing = [0, 2].map((offset) => acceptors[(ballots.length + offset) % acceptors.length]);
    const values = proposers.map(wishOf).filter((value) => acceptedValues(acceptors).includes(value));
    return failing.flatMap((down) => values.map((value) => chosenWithout(acceptors, present(down, 'acceptor'), value)));
  },
});

export function acceptedValues(acceptors: readonly AcceptorRow[]): readonly string[] {
  return [...new Set(acceptors.flatMap(({ accepted }) => accepted?.value ?? []))];
}

/** A majority has accepted something, so no proposer is free any more. */
function chosenWithout(all: readonly AcceptorRow[], down: AcceptorRow, value: string): Possibility<PaxosState> {
  const majority = majorityOf(all.length);
  const acceptors = all.filter((one) => one !== down);
  const ballot = acceptors
    .flatMap(({ accepted }) => (accepted?.value === value ? accepted.ballot : []))
    .sort(compareBallots)
    .at(-1);
  const higher = acceptors.filter(({ accepted }) => accepted && (!ballot || isBelow(ballot, accepted.ballot)));
  const names = listOf(higher.map(({ id }) => id));
  const whyNot = ballot
    ? `Its highest ballot at a live acceptor is ${ballotText(ballot)}. Every live majority has one of ${names}, which report another value in a higher ballot.`
    : `No live acceptor holds it. Every live majority has one of ${names}, which report a value, so no proposer is free to take its own.`;
  const holdsIt = ({ accepted }: AcceptorRow) => Number(isSame(accepted?.ballot ?? null, ballot ?? null));
  const quorum = acceptors
    .filter((one) => !higher.includes(one))
    .sort((a, b) => holdsIt(b) - holdsIt(a))
    .slice(0, majority)
    .map(({ id }) => id);
  return {
    words: `${value}, if ${down.id} crashes`,
    whyNot: quorum.length < majority ? whyNot : undefined,
    why: ballot && `If ${listOf(quorum.toSorted())} promise, the highest report is ${value} in ${ballotText(ballot)}.`,
    isReached: (later) => later.chosen === value && later.acceptors[all.indexOf(down)]?.promised === down.promised,
    plan(take, run) {
      if (!take('outbid P1', quorum)) take('start P1', quorum);
      take(`Accept ${ballotText(present(run.stateOf(proposer, 'P1').ballot, 'ballot'))}`, quorum);
    },
  };
}
