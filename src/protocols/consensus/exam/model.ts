/** Paxos as an exam tells it: whom each Prepare and Accept reaches. */

import type { ExamAction, ExamModel, HeldRun, ProcessId, Waiting } from '../../toolkit.ts';
import { choicesOf, compareNames, listOf, numberOf, present } from '../../toolkit.ts';
import { type Acceptor, acceptor } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, compareBallots, isSame } from '../algorithm/ballot.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import type { Proposal } from '../algorithm/messages.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { proposer } from '../algorithm/proposer.ts';

export interface AcceptorRow extends Pick<Acceptor, 'promised' | 'accepted'> {
  readonly id: ProcessId;
}

export interface PaxosState {
  readonly acceptors: readonly AcceptorRow[];
  readonly proposers: readonly ProcessId[];
  /** All that were started, from the lowest. */
  readonly ballots: readonly Ballot[];
  readonly proposals: readonly Proposal[];
  /** The first value that a majority has accepted in one ballot. */
  readonly chosen: string | undefined;
}

export const NONE = 'none';
const VALUES = ['red', 'blue', 'green'];

export function wishOf(id: ProcessId): string {
  return present(VALUES[numberOf(id) - 1], 'value');
}

export function startWith(proposers: number, acceptors: number): string {
  const ids = (letter: string, length: number) => Array.from({ length }, (_, place) => `${letter}${place + 1}`);
  return `consensus processes=${ids('P', proposers)},${ids('A', acceptors)} clients=${proposers}`;
}

export const BALLOTS =
  'A ballot is written round.proposer, and 1.P1 < 1.P2 < 2.P1. To accept a ballot is also to promise it.';

export const model: ExamModel<PaxosState> = {
  start: () => startWith(3, 3),
  situation: ({ processes }) =>
    `Paxos with the acceptors ${listOf(those('acceptor', processes))}, which start empty. ${listOf(those('proposer', processes).map((id) => `${id} wants ${wishOf(id)}`))}.`,
  note: `${BALLOTS} Answers come back at once, in the order of the acceptors, but refusals are lost. A proposer picks its value as soon as it has enough promises.`,
  arrows: { Prepare: 'dashed', Accept: 'solid' },
  actions: (run) => [
    ...those('proposer', run.scenario.processes).flatMap((id) => newBallots(run, id)),
    ...arrivals(run, 'Accept'),
    ...arrivals(run, 'Prepare'),
  ],
  read(run) {
    const { processes } = run.scenario;
    const acceptors = those('acceptor', processes).map((id) => ({ id, ...run.stateOf(acceptor, id) }));
    const proposals = stepsIn('propose', run.trace).map(({ detail }) => detail);
    const accepts = stepsIn('accept', run.trace);
    const isChosen = ({ ballot }: Proposal) =>
      accepts.filter(({ detail }) => isSame(detail.ballot, ballot)).length >= majorityOf(acceptors.length);
    return {
      acceptors,
      proposers: those('proposer', processes),
      ballots: ballotsIn(run),
      proposals,
      chosen: proposals.find(isChosen)?.value,
    };
  },
  show({ acceptors, proposers, ballots }) {
    const takes = choicesOf([NONE, ...ballots.map(ballotText)]);
    const columns = [
      { title: 'promised', takes },
      { title: 'accepted', takes },
      { title: 'value', takes: choicesOf([NONE, ...proposers.map(wishOf)]) },
    ];
    const rows = acceptors.map(({ id, promised, accepted }) => ({
      name: id,
      cells: [
        promised ? ballotText(promised) : NONE,
        accepted ? ballotText(accepted.ballot) : NONE,
        accepted?.value ?? NONE,
      ],
    }));
    return [{ columns, rows }];
  },
};

function ballotsIn(run: HeldRun): readonly Ballot[] {
  return those('proposer', run.scenario.processes)
    .flatMap((process) =>
      Array.from({ length: run.stateOf(proposer, process).ballot?.round ?? 0 }, (_, place) => ({
        round: place + 1,
        process,
      })),
    )
    .sort(compareBallots);
}

/** `start` takes the proposer's next round, and `outbid` skips rounds to get above all ballots. */
function newBallots(run: HeldRun, process: ProcessId): readonly ExamAction[] {
  const state = run.stateOf(proposer, process);
  if (state.decided !== null) return [];
  const next = (state.ballot?.round ?? 0) + 1;
  const highest = ballotsIn(run).at(-1);
  const above = highest ? highest.round + Number(compareNames(process, highest.process) <= 0) : 1;
  const majority = majorityOf(state.acceptors.length);
  const action = (verb: string, round: number, weight: number): ExamAction => ({
    id: `${verb} ${process}`,
    title: `${process} starts ballot ${round}.${process}`,
    by: process,
    among: state.acceptors,
    counts: [majority - 1, majority, majority, majority, majority],
    weight: highest?.process === process ? 0 : weight,
    play(to) {
      for (let count = next; count <= round; count += 1) {
        if (count > next) run.loseAll(messagesOf('Prepare', { round: count - 1, process }));
        nextBallot(run, process);
      }
      deliver(run, 'Prepare', { round, process }, to);
      return `${process} starts ballot ${round}.${process}. Its Prepare reaches ${listOf(to) || 'nobody'}.`;
    },
  });
  return above > next ? [action('start', next, 0.3), action('outbid', above, 1)] : [action('start', next, 1)];
}

function nextBallot(run: HeldRun, process: ProcessId): void {
  if (run.stateOf(proposer, process).requested !== null) return run.trigger(process, 'timeout');
  run.ask({ client: `C${numberOf(process)}`, op: 'write', key: 'x', value: wishOf(process) });
  run.deliver({ type: 'Request' });
}

function arrivals(run: HeldRun, type: 'Prepare' | 'Accept'): readonly ExamAction[] {
  return ballotsIn(run).flatMap((ballot): ExamAction | [] => {
    const among = [...new Set(run.waiting(messagesOf(type, ballot)).map(({ to }) => to))];
    if (among.length === 0) return [];
    const { length } = those('acceptor', run.scenario.processes);
    const title = `${type} ${ballotText(ballot)}`;
    return {
      id: title,
      title: `${title} arrives`,
      by: ballot.process,
      among,
      counts: type === 'Accept' ? [1, 1, 2] : [1],
      weight: type === 'Prepare' ? 0.12 : among.length === length ? 5 : 0.5,
      play(to) {
        deliver(run, type, ballot, to);
        return `${title} reaches ${listOf(to) || 'nobody'}.`;
      },
    };
  });
}

function messagesOf(type: string, ballot: Ballot): Waiting {
  return { type, where: (payload: { readonly ballot: Ballot }) => isSame(payload.ballot, ballot) };
}

function deliver(run: HeldRun, type: string, ballot: Ballot, acceptors: readonly ProcessId[]): void {
  for (const to of acceptors) run.deliver({ ...messagesOf(type, ballot), to });
  run.deliverAll({ type: ['Promise', 'Accepted'] });
}
